#variable_conflict use_variable
BEGIN
  INSERT INTO {feedback} ({keys}{tenant_column}, amount, given_at)
    SELECT {copied_keys}{tenant_value}, amount, given_at FROM {subject} AS s WHERE {is_given};
  IF NOT FOUND THEN
    RAISE foreign_key_violation USING MESSAGE = 'table ' || table_name || ' has no row with this key';
  END IF;
END
