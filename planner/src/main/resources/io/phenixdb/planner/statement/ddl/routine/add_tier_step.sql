DECLARE
  {result_variable}
  months integer := extract(year FROM {age}) * 12 + extract(month FROM {age});
  seconds numeric := trim_scale(extract(epoch FROM {age} - make_interval(months => months)));
BEGIN
  IF {exists} THEN
    IF NOT if_not_exists THEN
      RAISE duplicate_object USING MESSAGE = 'the ' || {policy} || ' already exists';
    END IF;
    RAISE NOTICE 'the % already exists, skipping', {policy};
    {result} := -1;
  ELSIF {age} IS NULL OR {age} <= INTERVAL '0' SECOND THEN
    RAISE invalid_parameter_value USING MESSAGE = 'the ' || {policy} || ' needs a positive age';
  ELSIF months <> 0 AND seconds <> 0 THEN
    RAISE feature_not_supported USING MESSAGE = 'an age has either months, or days and less';
  ELSE
    EXECUTE {before}
      || CASE WHEN months <> 0 THEN format('INTERVAL %L MONTH', months)
           ELSE format('INTERVAL %L SECOND', seconds) END
      || {behind};
    {result} := {id};
  END IF;
END
