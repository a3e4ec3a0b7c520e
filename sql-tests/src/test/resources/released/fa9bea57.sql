-- What release fa9bea57 ran. The lines that start with '-- sharded:' ran only for the sharded directory.
-- sharded: ALTER DATABASE ADD SHARDS 2;
CREATE ROLE ann;
-- Vector indexes whose files are mapped.
CREATE TABLE embedding (id INT PRIMARY KEY, e VECTOR(3));
INSERT INTO embedding SELECT n, CAST('[' || MOD(n * 37, 101) || ',' || MOD(n * 53, 103) || ',' || (1 + MOD(n * 71, 107)) || ']' AS VECTOR(3)) FROM generate_series(1, 4200) AS g(n);
CREATE VECTOR INDEX by_rpi ON embedding (e) USING RPI DISTANCE COSINE;
CREATE VECTOR INDEX by_hnsw ON embedding (e) USING HNSW DISTANCE EUCLIDEAN WITH (m = 6, ef_search = 40);
-- New types, and an interval index.
CREATE TABLE tag (id INT, word TEXT);
CREATE TABLE sample (id INT PRIMARY KEY, free INT4MULTIRANGE, doc XML, price MONEY, spot POINT, area POLYGON, path LTREE, lsn PG_LSN, label tag, booked INT4RANGE);
INSERT INTO sample VALUES (1, '{[1,3),[5,9)}', '<a>b</a>', '12.50', '(1,2)', '((0,0),(0,4),(4,0))', 'top.science', '16/B374D848', ROW(7, 'new'), '[1,5)');
CREATE INDEX sample_booked ON sample USING gist (booked);
-- Bound definitions, owners and trigger states.
CREATE SEQUENCE ticket START WITH 100;
CREATE FUNCTION band(n BIGINT) RETURNS BIGINT IMMUTABLE RETURN n / 10;
CREATE DOMAIN amount AS INT CHECK (band(VALUE) < 100);
ALTER DOMAIN amount OWNER TO ann;
CREATE TABLE stock (id INT PRIMARY KEY, n amount, ticket BIGINT DEFAULT nextval('ticket'), banded BIGINT GENERATED ALWAYS AS (band(n)) STORED);
INSERT INTO stock (id, n) VALUES (1, -10), (2, 25);
ALTER DOMAIN amount ADD CONSTRAINT positive CHECK (VALUE > 0) NOT VALID;
CREATE VIEW bands AS SELECT id, band(n) AS band FROM stock;
CREATE FUNCTION band(n INT) RETURNS BIGINT IMMUTABLE RETURN -1;
ALTER SEQUENCE ticket RENAME TO voucher;
SET catalog_names = postgresql;
CREATE VIEW halves AS SELECT floor(7) / 2 AS half;
SET catalog_names = standard;
CREATE TRIGGER unchanged BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
ALTER TABLE stock ENABLE ALWAYS TRIGGER unchanged;
CREATE TABLE event (id INT PRIMARY KEY, n BIGINT) PARTITION BY RANGE (id);
CREATE TABLE event_early PARTITION OF event FOR VALUES FROM (0) TO (100);
CREATE TABLE event_late PARTITION OF event DEFAULT;
-- CHAR values that are shorter than their type, in keys, a graph and views.
CREATE TABLE airport (code CHAR(4) PRIMARY KEY, region CHAR(6));
INSERT INTO airport VALUES ('LOWW', 'europe'), ('EDDF', 'europe'), ('GRZ', 'alps'), ('INN', 'alps');
CREATE TABLE flight (id INT PRIMARY KEY, origin VARCHAR(4), destination VARCHAR(4));
INSERT INTO flight VALUES (1, 'EDDF', 'LOWW'), (2, 'LOWW', 'GRZ'), (3, 'GRZ', 'INN');
CREATE PROPERTY GRAPH routes VERTEX TABLES (airport) EDGE TABLES (flight SOURCE KEY (origin) REFERENCES airport (code) DESTINATION KEY (destination) REFERENCES airport (code));
CREATE TABLE gate (id INT PRIMARY KEY, airport CHAR(4) REFERENCES airport);
INSERT INTO gate VALUES (1, 'GRZ'), (2, 'LOWW');
CREATE VIEW regions AS SELECT region, COUNT(*) AS airports, MIN(code) AS first_code FROM airport GROUP BY region;
CREATE MATERIALIZED VIEW kept_regions AS SELECT DISTINCT region FROM airport;
-- sharded: ALTER TABLE event SET DISTRIBUTED BY (id);
-- sharded: ALTER TABLE sample SET DISTRIBUTED BY (id);
-- sharded: ALTER TABLE stock SET DISTRIBUTED BY (id);
-- sharded: ALTER TABLE flight SET DISTRIBUTED BY (id);
-- sharded: ALTER TABLE airport SET DISTRIBUTED BY (code);
-- The database waited here until its vector indexes were ready.
CHECKPOINT;
-- Only the log has the rest: packed integers, a large commit and a type conversion.
INSERT INTO event SELECT x, 1000000 + MOD(x, 7) FROM generate_series(1, 300) AS g(x);
DELETE FROM embedding WHERE id <= 5;
INSERT INTO embedding VALUES (5000, '[50,50,50]');
BACKUP DATABASE TO 'backup';
CREATE TABLE bulk (id INT, filler TEXT);
INSERT INTO bulk SELECT x, repeat('x', 1000) FROM generate_series(1, 10000) AS g(x);
ALTER TABLE event ALTER n TYPE NUMERIC(12, 1) USING n + 0.5;
UPDATE sample SET price = '13.00';
