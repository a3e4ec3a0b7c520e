-- What release a6149935 ran. The lines that start with '-- sharded:' ran only for the sharded directory.
-- Version 18: four shards in two groups.
-- sharded: ALTER DATABASE ADD SHARDS 4;
-- sharded: ALTER DATABASE SET shard_groups = 2;
-- Version 16: a graph over a view has no index.
CREATE TABLE town (id INT PRIMARY KEY, name TEXT);
INSERT INTO town VALUES (1, 'Arl'), (2, 'Bor'), (3, 'Cim');
CREATE TABLE road (id INT PRIMARY KEY, origin INT, destination INT, closed BOOLEAN);
INSERT INTO road VALUES (1, 1, 2, false), (2, 2, 3, false), (3, 3, 1, true);
CREATE VIEW open_road AS SELECT id, origin, destination FROM road WHERE NOT closed;
CREATE PROPERTY GRAPH roads VERTEX TABLES (town) EDGE TABLES (open_road KEY (id) SOURCE KEY (origin) REFERENCES town (id) DESTINATION KEY (destination) REFERENCES town (id));
-- Version 17: partial search indexes, text options and a sparse index.
CREATE TABLE passage (id INT PRIMARY KEY, tenant INT, body TEXT, code TEXT, e VECTOR(2), s SPARSEVEC(5));
INSERT INTO passage SELECT n, MOD(n, 2), CASE WHEN n <= 2 THEN 'Café und Kuchen' ELSE 'plain bread' END, CASE WHEN n = 7 THEN 'parseHttpHeader' ELSE 'other' END, CAST('[' || n || ',1]' AS VECTOR(2)), CAST('{' || (1 + MOD(n, 5)) || ':' || n || '}/5' AS SPARSEVEC(5)) FROM generate_series(1, 60) AS g(n);
CREATE FULLTEXT INDEX by_words ON passage (body) WITH (unaccent = true, stop_words = 'und') WHERE tenant = 1;
CREATE FULLTEXT INDEX by_code ON passage (code) WITH (split_identifiers = true);
CREATE INDEX by_dense ON passage USING hnsw (e vector_l2_ops) WHERE tenant = 0;
CREATE INDEX by_sparse ON passage USING hnsw (s sparsevec_ip_ops);
-- Version 17: options of roles and memberships, a predefined role and default privileges.
CREATE ROLE keeper;
CREATE ROLE payroll;
CREATE ROLE ann LOGIN BYPASSRLS CONNECTION LIMIT 5;
CREATE ROLE auditor;
GRANT payroll TO ann WITH INHERIT FALSE, SET FALSE;
GRANT pg_read_all_data TO auditor;
ALTER DEFAULT PRIVILEGES FOR ROLE keeper GRANT SELECT ON TABLES TO payroll;
GRANT SELECT ON town TO payroll;
CREATE TABLE sale (id INT PRIMARY KEY, amount BIGINT);
-- sharded: ALTER TABLE sale SET DISTRIBUTED BY (id);
-- sharded: ALTER TABLE passage SET DISTRIBUTED BY (id);
-- sharded: ALTER DATABASE REBALANCE SHARDS;
CHECKPOINT;
INSERT INTO sale SELECT n, n FROM generate_series(1, 100) AS g(n);
BACKUP DATABASE TO 'backup';
-- Only the log has the rest.
UPDATE sale SET amount = amount + 1;
DELETE FROM passage WHERE id = 60;
CREATE SCHEMA brief;
DROP SCHEMA brief;
