-- Vector indexes with files in version 1. The database was closed when all of them were ready.
CREATE TABLE point (id INT PRIMARY KEY, e VECTOR(3));
INSERT INTO point
SELECT n, CAST('[' || MOD(n * 37, 101) || ',' || MOD(n * 53, 103) || ',' || (1 + MOD(n * 71, 107)) || ']' AS VECTOR(3))
FROM generate_series(1, 4200) AS g(n);
CREATE VECTOR INDEX by_rpi ON point (e) USING RPI DISTANCE DOT;
CREATE VECTOR INDEX by_ivf ON point (e) USING IVF_PQ DISTANCE COSINE;
CREATE VECTOR INDEX by_hnsw ON point (e) USING HNSW DISTANCE EUCLIDEAN WITH (m = 6, ef_search = 40);
CREATE VECTOR INDEX by_hnsw_l1 ON point (e) USING HNSW DISTANCE MANHATTAN WITH (m = 6);
CHECKPOINT;
-- Too few changes for new files.
DELETE FROM point WHERE id <= 5;
INSERT INTO point VALUES (5000, '[50,50,50]'), (5001, NULL);
