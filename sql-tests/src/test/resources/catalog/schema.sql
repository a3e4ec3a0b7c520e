-- One of each kind of object, with the options that change its rows in the catalog.
CREATE SCHEMA shop;
COMMENT ON SCHEMA shop IS 'goods';
CREATE SCHEMA closed;
CREATE TABLE closed.secret (id int PRIMARY KEY, word text);
CREATE TYPE mood AS ENUM ('sad', 'fine', 'happy');
CREATE TYPE shop.address AS (street varchar(40), zip int, tags text[]);
CREATE DOMAIN shop.price AS numeric(10, 2) NOT NULL DEFAULT 0 CONSTRAINT not_negative CHECK (VALUE >= 0);
CREATE DOMAIN code AS varchar(8);
COMMENT ON TYPE mood IS 'of a customer';
CREATE COLLATION shop.plain (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE SEQUENCE shop.ticket START 10 INCREMENT 5 MAXVALUE 1000 CYCLE;
CREATE SEQUENCE small AS smallint;
CREATE TABLE kinds (
  b boolean DEFAULT true, i2 smallint DEFAULT 1, i4 int DEFAULT -1, i8 bigint, f4 real, f8 float8 DEFAULT 1.5,
  n numeric, n2 numeric(12, 3), t text DEFAULT 'x', v varchar(20) DEFAULT 'x', v0 varchar DEFAULT 'y'::character varying,
  c char(3) DEFAULT 'z', bytes bytea, d date DEFAULT CURRENT_DATE, d2 date DEFAULT '2024-01-01', tm time(3),
  tz timetz, ts timestamp, tstz timestamptz(3) DEFAULT now(), span interval DEFAULT '1 day',
  months interval year to month, u uuid DEFAULT gen_random_uuid(), j json, jb jsonb DEFAULT '{}',
  numbers int[] DEFAULT '{}', words varchar(5)[], host inet, net cidr, mac macaddr, bits bit(4),
  more varbit(8), cash money, page xml, spot point, days daterange, doc tsvector, m mood DEFAULT 'fine',
  moods mood[], home shop.address, k code, sorted text COLLATE "C");
CREATE TABLE customer (
  id serial PRIMARY KEY, email varchar(80) NOT NULL UNIQUE, name text COLLATE shop.plain,
  age int CHECK (age > 0), referrer int REFERENCES customer ON DELETE SET NULL);
COMMENT ON TABLE customer IS 'people';
COMMENT ON COLUMN customer.email IS 'for receipts';
COMMENT ON CONSTRAINT customer_pkey ON customer IS 'the key';
CREATE TABLE shop.item (
  id bigint GENERATED ALWAYS AS IDENTITY (START 100) PRIMARY KEY, title text NOT NULL, price shop.price,
  doubled numeric GENERATED ALWAYS AS (id * 2) STORED, ticket int DEFAULT nextval('shop.ticket'), data jsonb,
  CONSTRAINT one_title UNIQUE NULLS NOT DISTINCT (title, ticket));
CREATE TABLE shop.line (
  customer int, item bigint, amount int NOT NULL DEFAULT 1, PRIMARY KEY (customer, item),
  FOREIGN KEY (customer) REFERENCES customer MATCH FULL ON UPDATE CASCADE ON DELETE RESTRICT,
  CONSTRAINT to_item FOREIGN KEY (item) REFERENCES shop.item DEFERRABLE INITIALLY DEFERRED);
ALTER TABLE shop.line ADD CONSTRAINT few CHECK (amount < 100) NOT VALID;
CREATE TABLE booking (room int, during daterange, UNIQUE (room) DEFERRABLE, EXCLUDE USING gist (during WITH &&));
CREATE INDEX by_title ON shop.item (lower(title) DESC, ticket NULLS FIRST) INCLUDE (price) WHERE ticket > 0;
CREATE UNIQUE INDEX one_age ON customer (age);
CREATE INDEX by_data ON shop.item USING gin (data jsonb_path_ops);
CREATE INDEX by_prefix ON customer (email varchar_pattern_ops) WITH (fillfactor = 80);
CREATE INDEX by_list ON customer (id) WHERE (email)::text = ANY (ARRAY[('a'::character varying)::text]);
CREATE INDEX by_hash ON customer USING hash (referrer);
COMMENT ON INDEX by_prefix IS 'for LIKE';
CREATE TABLE animal (name text NOT NULL, legs int DEFAULT 4 CHECK (legs >= 0));
CREATE TABLE dog (breed text) INHERITS (animal);
CREATE TABLE site OF shop.address;
CREATE TABLE reading (
  id serial, day date NOT NULL, region text NOT NULL, customer int REFERENCES customer, level int DEFAULT 0 CHECK (level >= 0),
  PRIMARY KEY (id, day, region)) PARTITION BY RANGE (day);
CREATE TABLE reading_old PARTITION OF reading (CONSTRAINT low CHECK (level < 50)) FOR VALUES FROM (MINVALUE) TO ('2024-01-01');
CREATE TABLE reading_new PARTITION OF reading FOR VALUES FROM ('2024-01-01') TO ('2025-01-01') PARTITION BY LIST (region);
CREATE TABLE shop.reading_north PARTITION OF reading_new FOR VALUES IN ('north', 'pole');
CREATE TABLE reading_rest PARTITION OF reading_new DEFAULT;
CREATE INDEX by_level ON reading (level) WHERE level > 0;
CREATE INDEX by_customer ON reading_new (customer);
CREATE UNIQUE INDEX old_id ON reading_old (id);
COMMENT ON TABLE reading_old IS 'archived';
CREATE TABLE bucket (id bigint, note text) PARTITION BY HASH (id);
CREATE TABLE bucket_0 PARTITION OF bucket FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE bucket_1 (note text NOT NULL, id bigint);
ALTER TABLE bucket ATTACH PARTITION bucket_1 FOR VALUES WITH (MODULUS 2, REMAINDER 1);
ALTER TABLE bucket_0 ADD PRIMARY KEY (id);
CREATE TABLE word (spelling text, length int) PARTITION BY RANGE (lower(spelling), length);
CREATE TABLE word_a PARTITION OF word FOR VALUES FROM ('a', -1) TO ('b', MAXVALUE);
CREATE VIEW adult WITH (security_barrier = true) AS SELECT id, email FROM customer WHERE age >= 18 WITH LOCAL CHECK OPTION;
CREATE VIEW shop.total AS SELECT l.customer, sum(l.amount) AS amount FROM shop.line l GROUP BY l.customer;
COMMENT ON VIEW adult IS 'of age';
CREATE MATERIALIZED VIEW shop.titles AS SELECT title FROM shop.item;
CREATE INDEX ON shop.titles (title);
CREATE FUNCTION taxed(amount int, rate int DEFAULT 20, label text DEFAULT 'vat') RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT amount * rate';
CREATE FUNCTION shop.split(whole text, OUT head text, OUT size int) LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = shop AS 'BEGIN head := whole; size := 1; END';
CREATE FUNCTION shop.listed(VARIADIC ids int[]) RETURNS TABLE (id int, m mood) LANGUAGE sql AS 'SELECT 1, NULL::mood';
CREATE FUNCTION everybody() RETURNS SETOF customer LANGUAGE sql AS 'SELECT * FROM customer';
CREATE FUNCTION plus(a int, b int) RETURNS int IMMUTABLE RETURN a + b;
CREATE AGGREGATE added(int) (SFUNC = plus, STYPE = int, INITCOND = '0');
CREATE PROCEDURE shop.restock(INOUT n int) LANGUAGE plpgsql AS 'BEGIN n := 1; END';
CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
COMMENT ON FUNCTION taxed(int, int, text) IS 'with tax';
CREATE TRIGGER on_age BEFORE INSERT OR UPDATE OF age ON customer FOR EACH ROW WHEN (NEW.age > 1) EXECUTE FUNCTION noted('a', 'b');
CREATE TRIGGER on_all AFTER DELETE ON shop.item REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION noted();
CREATE TRIGGER on_total INSTEAD OF INSERT ON shop.total FOR EACH ROW EXECUTE FUNCTION noted();
CREATE TRIGGER on_reading AFTER INSERT ON reading FOR EACH ROW EXECUTE FUNCTION noted();
CREATE TRIGGER on_old AFTER UPDATE ON reading_old FOR EACH ROW EXECUTE FUNCTION noted();
ALTER TABLE reading_rest DISABLE TRIGGER on_reading;
ALTER TABLE shop.line ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON shop.line AS RESTRICTIVE FOR UPDATE TO reader USING (customer = 1) WITH CHECK (amount > 0);
CREATE POLICY open ON shop.line USING (true);
CREATE FOREIGN DATA WRAPPER jdbc;
CREATE SERVER other FOREIGN DATA WRAPPER jdbc OPTIONS (url 'jdbc:h2:mem:other');
CREATE USER MAPPING FOR reader SERVER other OPTIONS (user 'sa');
CREATE FOREIGN TABLE remote (id int OPTIONS (column_name 'ID')) SERVER other OPTIONS (table_name 'T');
GRANT USAGE ON SCHEMA shop TO reader;
GRANT SELECT ON customer, adult, reading, reading_old TO reader;
GRANT INSERT, UPDATE ON shop.line TO reader WITH GRANT OPTION;
GRANT SELECT ON shop.item TO PUBLIC;
GRANT USAGE ON SEQUENCE shop.ticket TO reader;
REVOKE EXECUTE ON FUNCTION everybody() FROM PUBLIC;
ALTER TABLE booking OWNER TO reader;
INSERT INTO customer (email, age) VALUES ('a@example.org', 20), ('b@example.org', 30), ('c@example.org', 40);
INSERT INTO reading (day, region) VALUES ('2023-01-01', 'north'), ('2023-01-02', 'north'), ('2024-02-01', 'north'), ('2024-03-01', 'south');
ANALYZE;
