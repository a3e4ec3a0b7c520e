CREATE TABLE entity (tenant TEXT, name TEXT, PRIMARY KEY (tenant, name));
CREATE TABLE relation (tenant TEXT, a TEXT, b TEXT);
CREATE PROPERTY GRAPH g VERTEX TABLES (entity) EDGE TABLES (relation SOURCE KEY (tenant, a) REFERENCES entity DESTINATION KEY (tenant, b) REFERENCES entity WITH (PROBABILITY LEARNED));
INSERT INTO entity VALUES ('north', 'Ann'), ('north', 'Bob'), ('north', 'Cid'), ('north', 'Gone');
INSERT INTO relation VALUES ('north', 'Ann', 'Bob'), ('north', 'Ann', 'Cid'), ('north', 'Ann', 'Gone');
CREATE POLICY own ON entity USING (tenant = current_setting('app.tenant'));
ALTER TABLE entity ENABLE ROW LEVEL SECURITY;
SELECT * FROM entity WHERE tenant = 'north' AND name = 'Ann';
SELECT * FROM entity WHERE tenant = 'north' AND name = 'Bob';
SELECT * FROM entity WHERE tenant = 'north' AND name = 'Ann';
SELECT * FROM entity WHERE tenant = 'north' AND name = 'Gone';
-- After the database was opened again:
DELETE FROM relation WHERE b = 'Gone';
