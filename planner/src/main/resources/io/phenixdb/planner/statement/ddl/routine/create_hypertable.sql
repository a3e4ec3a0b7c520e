BEGIN
  hypertable_id := {id};
  schema_name := {schema_text};
  table_name := {table_text};
  created := NOT {exists};
  IF created THEN
    ALTER TABLE {table} SET TIERING ON ({column}) (HOT);
    ALTER TABLE {table} ALTER COLUMN {column} SET NOT NULL;
  ELSIF if_not_exists THEN
    RAISE NOTICE 'table "%" is already a hypertable, skipping', table_name;
  ELSE
    RAISE duplicate_object USING MESSAGE = 'table "' || table_name || '" is already a hypertable';
  END IF;
END
