-- Questions that a database made by own-features.sql and its reloaded dump answer alike.
SELECT *, row_start, row_end FROM pay FOR SYSTEM_TIME ALL ORDER BY row_start, id;
SELECT * FROM price FOR SYSTEM_TIME ALL ORDER BY since;
SELECT * FROM stale, a_next, some_logs(3);
INSERT INTO a_numbered DEFAULT VALUES RETURNING k;
SHOW CREATE TABLE log;
SHOW CREATE TABLE log_1;
SELECT grantor, grantee, table_name, is_grantable FROM information_schema.table_privileges ORDER BY 1, 2, 3, 4;
SELECT relname, pg_get_userbyid(relowner) FROM pg_class WHERE relname IN ('pay', 'stale', 'firsts') ORDER BY 1;
SELECT *, pg_has_role(oid, 'pg_checkpoint', 'usage'), pg_has_role(oid, 'pg_checkpoint', 'set') FROM pg_roles WHERE rolname = 'staff';
SELECT defaclobjtype, defaclacl FROM pg_default_acl ORDER BY 1;
SET ROLE bob;
SELECT * FROM "Other One"."a.b";
SELECT * FROM price FOR SYSTEM_TIME AS OF '2020-01-01 00:00+00';
