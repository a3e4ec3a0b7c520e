#variable_conflict use_variable
DECLARE
  {result_variable}
BEGIN
  IF older_than IS NULL AND newer_than IS NULL THEN
    RAISE invalid_parameter_value USING MESSAGE = 'drop_chunks needs older_than or newer_than';
  ELSIF newer_than IS NULL THEN
    DELETE FROM {table} AS t WHERE t.{column} < {older_than};
  ELSIF older_than IS NULL THEN
    DELETE FROM {table} AS t WHERE t.{column} >= {newer_than};
  ELSE
    DELETE FROM {table} AS t WHERE t.{column} >= {newer_than} AND t.{column} < {older_than};
  END IF;
  GET DIAGNOSTICS {result} = ROW_COUNT;
END
