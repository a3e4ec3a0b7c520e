-- Release a6149935 ran this script to make types-a6149935.zip. Its views rely on an INTEGER for
-- WITH ORDINALITY, and on set operations that turn other values into texts. Its functions return
-- rows whose numbers have other types than those declared.
CREATE TABLE t (id INT PRIMARY KEY, s TEXT, a INT[], f DOUBLE, d DATE);
INSERT INTO t VALUES (9, 'x', ARRAY[5, 6], 100, '2026-04-01'), (10, '9', NULL, 2.5, NULL);
CREATE VIEW halved AS SELECT sum(i) / 2 AS v FROM t, unnest(a) WITH ORDINALITY AS u (e, i);
CREATE VIEW bare AS SELECT sum(ordinality * unnest) / 2 AS v FROM unnest(ARRAY[1, 2]) WITH ORDINALITY;
CREATE VIEW named AS SELECT sum(u * ordinality) / 2 AS v FROM t, LATERAL unnest(t.a) WITH ORDINALITY AS u;
CREATE VIEW starred AS SELECT * FROM t LEFT JOIN unnest(a, ARRAY['p']) WITH ORDINALITY AS u (e, p, v) ON true;
CREATE VIEW series AS SELECT pg_typeof(ordinality) || generate_series AS v FROM generate_series(3, 4) WITH ORDINALITY;
CREATE VIEW members AS SELECT pg_typeof(i) || k AS v FROM jsonb_each('{"a": 1}') WITH ORDINALITY AS m (k, x, i);
CREATE VIEW beside AS SELECT pg_typeof(i) AS v FROM ROWS FROM (generate_series(3, 3), generate_series(1, 1)) WITH ORDINALITY AS m (k, x, i);
CREATE VIEW single AS SELECT pg_typeof(i) AS v FROM abs(1) WITH ORDINALITY AS m (k, i);
CREATE VIEW documents AS SELECT pg_typeof(n) AS v FROM JSON_TABLE('[1]', '$[*]' COLUMNS (n FOR ORDINALITY)) AS j;
CREATE VIEW mixed AS SELECT id AS v FROM t UNION SELECT s FROM t UNION SELECT d FROM t;
CREATE VIEW doubles AS SELECT s AS v FROM t UNION ALL SELECT f FROM t;
CREATE VIEW least_one AS (SELECT id AS v, s FROM t ORDER BY 1 LIMIT 1) UNION ALL SELECT s, id FROM t;
CREATE VIEW rest AS SELECT * FROM (SELECT id AS v FROM t) i EXCEPT SELECT s FROM t;
CREATE VIEW listed AS SELECT s AS v FROM t INTERSECT (VALUES (9), (8));
SET catalog_names = postgresql;
CREATE VIEW grouped AS SELECT i * sum(i) / 2 AS v FROM t, unnest(a || a) WITH ORDINALITY AS u (e, i) GROUP BY i;
CREATE VIEW counted AS SELECT count(*) AS v FROM t GROUP BY id UNION ALL (SELECT s FROM t EXCEPT SELECT id FROM t);
CREATE TYPE pair AS (a BIGINT, b INT);
CREATE FUNCTION tally() RETURNS TABLE (n INT) LANGUAGE plpgsql AS $$BEGIN RETURN QUERY SELECT count(*) FROM t; END$$;
CREATE FUNCTION widened() RETURNS pair LANGUAGE plpgsql AS $$BEGIN RETURN ROW(1, 2.6); END$$;
CREATE FUNCTION one() RETURNS INT LANGUAGE plpgsql AS $$BEGIN RETURN 1; END$$;
