-- Release a6149935 ran this script to make forms-a6149935.zip. It has forms that PostgreSQL lacks.
CREATE TABLE note (id INT PRIMARY KEY, body TEXT CHECK (body ~ '\bok\b'), day DATE DEFAULT '5.3.2026' CHECK (day < '1.6.2026'), f DOUBLE, marked TEXT GENERATED ALWAYS AS (regexp_replace(body, '\b', '|', 'g')) STORED);
INSERT INTO note (id, body, day, f) VALUES (1, 'éok go', NULL, 2.5), (2, 'ok', '2026-04-01', 100);
CREATE VIEW unnamed AS SELECT id + 1, id * 2 FROM note;
CREATE VIEW above AS SELECT column2 AS v FROM unnamed;
CREATE VIEW nested AS WITH w AS (SELECT 7, 8) SELECT x.column2 + w.column1 AS v FROM (SELECT id, id * 3 FROM note) x, w;
CREATE VIEW unfit AS SELECT coalesce(day, 'never') || CASE WHEN id = 1 THEN 'none' ELSE f END AS v FROM note;
CREATE VIEW summed AS SELECT id AS v FROM note UNION ALL SELECT 'total';
CREATE VIEW dotted AS SELECT id AS v FROM note WHERE day > '5.3.2026';
CREATE VIEW keyed AS SELECT json_build_object(ROW(id, 2), 3) AS v FROM note;
SET catalog_names = postgresql;
CREATE VIEW rounded AS SELECT to_char(f, 'FM999') || greatest(id, 'abc') AS v FROM note;
CREATE VIEW bounded AS SELECT regexp_count(body, '\b' || 'o' || '[\b]?k\b') AS v FROM note;
