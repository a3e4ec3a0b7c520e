DECLARE
  {result_variable}
BEGIN
  IF {refreshes} THEN
    REFRESH MATERIALIZED VIEW {table};
  ELSE
    RAISE NOTICE 'a continuous aggregate is always current, so a refresh policy has no effect';
  END IF;
  {result} := {value};
END
