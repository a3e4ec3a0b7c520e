CREATE TABLE chunk (id INT PRIMARY KEY, tenant INT, e vector(2));
CREATE INDEX first ON chunk USING hnsw (e vector_l2_ops) WHERE tenant = 1;
INSERT INTO chunk SELECT n, n % 3, CASE WHEN n <> 4 THEN CAST(ARRAY[n, 0.1] AS vector(2)) END FROM generate_series(1, 60) AS g (n);
CHECKPOINT;
CREATE INDEX other ON chunk USING hnsw (e vector_l2_ops) WHERE tenant = 2;
