-- Uses the common kinds of analytic query, so that the launcher's class cache has their code.
CREATE TABLE calendar AS
  SELECT n AS id, DATE '2024-01-01' + n AS opened, 2024 + n / 365 AS yr, n / 31 % 12 + 1 AS mon
  FROM generate_series(0, 729) AS g (n);
CREATE TABLE shop AS
  SELECT n AS id, 'shop ' || n AS name, 'region ' || n % 7 AS region
  FROM generate_series(0, 99) AS g (n);
CREATE TABLE sale (sold INT, shop INT, item INT, quantity INT, paid DECIMAL(7, 2));
INSERT INTO sale
  SELECT n / 137, nullif(n % 100, 13), n * 7 % 40000, n % 9 + 1, n % 5000 / 4.0
  FROM generate_series(0, 99999) AS g (n);
COPY sale FROM STDIN (FORMAT CSV);
1,2,3,4,5.00
\.
CHECKPOINT;

SELECT h.region, i.name, sum(paid), avg(quantity), count(DISTINCT s.item), stddev_samp(quantity)
FROM sale s, calendar c, shop h, item i
WHERE s.sold = c.id AND s.shop = h.id AND s.item = i.id AND c.yr = 2024
  AND (c.mon IN (1, 2, 5) AND paid BETWEEN 5 AND 900 OR c.mon > 9 AND h.name LIKE 'shop 1%')
GROUP BY h.region, i.name ORDER BY 3 DESC, 1, 2 LIMIT 10;

SELECT region, name, grouping(name), sum(paid) / sum(quantity),
  rank() OVER (PARTITION BY region ORDER BY sum(paid) DESC), avg(sum(paid)) OVER (PARTITION BY region)
FROM sale JOIN shop ON shop.id = sale.shop
GROUP BY ROLLUP (region, name) ORDER BY 1, 2 LIMIT 10;

WITH total AS (
  SELECT shop, yr, sum(paid * quantity - 1) AS amount FROM sale, calendar WHERE sold = id GROUP BY shop, yr)
SELECT a.shop, round(b.amount / nullif(a.amount, 0), 2), CASE WHEN a.amount > b.amount THEN 'down' END
FROM total a, total b
WHERE a.shop = b.shop AND a.yr + 1 = b.yr
  AND a.amount > (SELECT avg(amount) * 0.9 FROM total c WHERE c.yr = a.yr)
ORDER BY 2 LIMIT 10;

SELECT substr(upper(name), 1, 6), count(*), min(id), max(region) FROM shop h
WHERE EXISTS (SELECT * FROM sale s, calendar c WHERE s.shop = h.id AND s.sold = c.id
    AND opened BETWEEN CAST('2024-03-01' AS DATE) AND DATE '2024-03-01' + INTERVAL '60' DAY)
  AND (NOT EXISTS (SELECT * FROM sale WHERE shop = h.id AND quantity <> h.id)
    OR id IN (SELECT shop FROM sale GROUP BY shop HAVING sum(paid) > (SELECT max(price) FROM item)))
GROUP BY 1 ORDER BY 1;

SELECT count(*) FROM (
  SELECT item, shop FROM sale INTERSECT SELECT DISTINCT item, sold FROM sale WHERE shop IS NOT NULL
  EXCEPT SELECT id, mon FROM calendar UNION SELECT id, id FROM shop) u;

SELECT channel, u.sold, sum(CASE WHEN mon = 3 THEN abs(amount) ELSE coalesce(c.id, 0) END),
  max(sum(amount)) OVER (PARTITION BY channel ORDER BY u.sold ROWS UNBOUNDED PRECEDING)
FROM (SELECT 'shop' AS channel, sold, paid AS amount FROM sale
    UNION ALL SELECT 'list', sold, CAST(price AS DECIMAL(7, 2)) FROM sale LEFT JOIN item ON item.id = sale.item) u
  FULL JOIN calendar c ON c.id = u.sold
GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 10;
