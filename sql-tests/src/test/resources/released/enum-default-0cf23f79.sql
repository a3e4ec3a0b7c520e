-- Run by release 0cf23f79. The folder was copied after the last statement, while it was open.
CREATE TYPE state AS ENUM ('open', 'closed');
CREATE TYPE door AS ENUM ('ajar', 'shut');
-- These columns are in the manifest.
CREATE TABLE frozen (id INT PRIMARY KEY);
CREATE TABLE stale (id INT PRIMARY KEY);
CREATE TABLE aged (id INT, at TIMESTAMP) TIERING ON (at) (HOT, DELETE AFTER INTERVAL '99' YEAR);
INSERT INTO frozen VALUES (1), (2);
INSERT INTO stale VALUES (1);
CHECKPOINT;
ALTER TABLE frozen ADD COLUMN st state DEFAULT 'closed', ADD COLUMN seen state[] DEFAULT '{closed,open}';
ALTER TABLE stale ADD COLUMN d door DEFAULT 'shut';
ALTER TYPE door RENAME VALUE 'shut' TO 'locked';
CHECKPOINT;
-- These are in the log alone.
CREATE TABLE logged (id INT PRIMARY KEY) WITH SYSTEM VERSIONING;
INSERT INTO logged VALUES (1), (2);
DELETE FROM logged WHERE id = 2;
ALTER TABLE logged ADD COLUMN st state DEFAULT 'closed';
INSERT INTO logged VALUES (3, 'open');
ALTER TYPE state RENAME VALUE 'closed' TO 'done';
ALTER TABLE aged ALTER COLUMN at TYPE BIGINT USING 0;
INSERT INTO aged VALUES (1, -9000000000000000);
