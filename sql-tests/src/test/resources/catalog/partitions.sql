CREATE EXTENSION pg_trgm;
CREATE EXTENSION citext;
CREATE TABLE buyer (id INT PRIMARY KEY, email citext);
CREATE TABLE sale (
  id SERIAL, day DATE NOT NULL, region TEXT NOT NULL, buyer INT REFERENCES buyer CHECK (buyer > 0),
  PRIMARY KEY (id, day, region)) PARTITION BY RANGE (day);
CREATE TABLE a_sale PARTITION OF sale (CHECK (buyer < 9)) FOR VALUES FROM (MINVALUE) TO ('2024-01-01');
CREATE TABLE sale_2024 PARTITION OF sale FOR VALUES FROM ('2024-01-01') TO ('2025-01-01')
  PARTITION BY LIST (region);
CREATE TABLE sale_north PARTITION OF sale_2024 FOR VALUES IN ('north');
CREATE TABLE sale_rest PARTITION OF sale_2024 DEFAULT;
CREATE INDEX by_trigrams ON sale USING gin (region gin_trgm_ops);
CREATE INDEX by_buyer ON sale_2024 (buyer);
CREATE UNIQUE INDEX once ON a_sale (id);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER noted AFTER INSERT ON sale FOR EACH ROW EXECUTE FUNCTION note();
ALTER TABLE sale_rest DISABLE TRIGGER noted;
CREATE VIEW alike AS SELECT s.id FROM sale_north s JOIN buyer b ON b.id = s.buyer
  WHERE similarity(s.region, 'nort') > 0.3 AND b.email = 'ANN';
INSERT INTO buyer VALUES (1, 'Ann');
INSERT INTO sale (day, region, buyer)
  VALUES ('2023-01-01', 'north', 1), ('2024-02-01', 'north', 1), ('2024-02-01', 'south', 1);
CREATE VIEW loud AS SELECT upper(region) FROM a_sale;
CREATE FUNCTION upper(TEXT) RETURNS TEXT RETURN 'own';
