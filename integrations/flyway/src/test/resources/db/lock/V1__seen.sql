CREATE TABLE seen AS
SELECT "installed_on" AS stamp, now() AT TIME ZONE 'UTC' AS utc,
  current_setting('timezone') AS zone_name
FROM "flyway_schema_history" WHERE "description" = 'flyway-lock';
