-- Release 0cf23f79 wrote views-0cf23f79.zip with these statements.
CREATE TABLE a (id INT, x INT);
CREATE TABLE b (id INT, y INT);
INSERT INTO a VALUES (1, 10);
INSERT INTO b VALUES (1, 100);
CREATE VIEW natural_join AS SELECT * FROM a NATURAL JOIN b;
CREATE VIEW both_tables AS SELECT * FROM a UNION ALL SELECT * FROM b;
CREATE VIEW unqualified AS SELECT x, y FROM a, b;
CHECKPOINT;
