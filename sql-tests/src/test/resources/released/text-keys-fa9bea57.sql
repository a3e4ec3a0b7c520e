CREATE TABLE airport (code CHAR(6) PRIMARY KEY);
CREATE TABLE flight (a VARCHAR(6) REFERENCES airport ON DELETE CASCADE, b VARCHAR(6) REFERENCES airport ON DELETE CASCADE);
INSERT INTO airport SELECT 'a' || n FROM generate_series(0, 9) AS g (n);
INSERT INTO flight SELECT 'a' || n % 10, 'a' || (n + 1) % 10 FROM generate_series(0, 4199) AS g (n);
CREATE PROPERTY GRAPH air VERTEX TABLES (airport)
  EDGE TABLES (flight SOURCE KEY (a) REFERENCES airport DESTINATION KEY (b) REFERENCES airport);
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE term (name TEXT COLLATE any_case PRIMARY KEY);
CREATE TABLE broader (a TEXT COLLATE any_case, b TEXT COLLATE any_case);
INSERT INTO term SELECT 'T' || n FROM generate_series(0, 9) AS g (n);
INSERT INTO broader SELECT 't' || n % 10, 't' || (n + 1) % 10 FROM generate_series(0, 4199) AS g (n);
CREATE PROPERTY GRAPH terms VERTEX TABLES (term)
  EDGE TABLES (broader SOURCE KEY (a) REFERENCES term DESTINATION KEY (b) REFERENCES term);
CREATE VIEW grouped AS SELECT code, array_agg(code) AS codes, lag(code) OVER (ORDER BY code) AS earlier FROM airport GROUP BY code;
CREATE MATERIALIZED VIEW kept AS SELECT code, codes, earlier, (SELECT min(code) FROM airport) AS least FROM grouped;
CREATE INDEX ON airport ((coalesce(code, code)));
CREATE INDEX ON airport ((array_append(ARRAY[code], code)));
CHECKPOINT;
