DECLARE
  {result_variable}
BEGIN
  {result} := {exists};
  IF {result} THEN
    ALTER TABLE {table} SET {clause};
  ELSIF if_exists THEN
    RAISE NOTICE 'the % does not exist, skipping', {policy};
  ELSE
    RAISE undefined_object USING MESSAGE = 'the ' || {policy} || ' does not exist';
  END IF;
END
