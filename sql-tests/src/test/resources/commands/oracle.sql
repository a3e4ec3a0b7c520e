-- What only PostgreSQL gets: views from which the rules take their operands, and plain equivalents.
CREATE SCHEMA oracle;
GRANT USAGE ON SCHEMA oracle TO PUBLIC;

CREATE VIEW oracle.relation AS
SELECT c.oid, c.oid::regclass::text AS name, relname, relkind::text AS kind, nspname,
  relispartition, relispopulated, relhassubclass
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE c.oid >= 16384 AND (nspname ~ '^(public|s\d)$' OR n.oid = pg_my_temp_schema());

CREATE VIEW oracle.type AS
SELECT t.oid, t.oid::regtype::text AS name, typtype::text AS kind, typbasetype, typrelid
FROM pg_type t JOIN pg_namespace n ON n.oid = typnamespace
WHERE t.oid >= 16384 AND nspname ~ '^(public|s\d)$' AND typname ~ '^[edk]\d$';

-- A template for the values of a type.
CREATE FUNCTION oracle.value(wanted oid) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  t pg_type := (SELECT p FROM pg_type p WHERE oid = wanted);
BEGIN
  RETURN coalesce(CASE
    WHEN t.typtype = 'd' THEN oracle.value(t.typbasetype)
    WHEN t.typtype = 'e' THEN (SELECT '{' || string_agg(quote_literal(enumlabel), '|' ORDER BY enumlabel) || '}'
      FROM pg_enum WHERE enumtypid = wanted)
    WHEN t.typtype = 'c' THEN (SELECT 'ROW(' || string_agg(oracle.value(atttypid), ', ' ORDER BY attnum) || ')::' || wanted::regtype
      FROM pg_attribute WHERE attrelid = t.typrelid AND attnum > 0 AND NOT attisdropped)
    WHEN t.typname ~ '^int[248]$' THEN '<integer>'
    WHEN t.typname ~ '^(numeric|float)' THEN '<number>'
    WHEN t.typcategory = 'S' THEN '<text>'
    WHEN t.typcategory = 'D' THEN '<time>'
    WHEN t.typname = 'bool' THEN '{TRUE|FALSE}'
    WHEN t.typname = 'jsonb' THEN '<json>'
    WHEN t.typname = '_int4' THEN '<integers>'
  END, 'NULL');
END $$;

-- An explicit value would advance the sequence of a column, which it does not in PostgreSQL.
CREATE VIEW oracle.col AS
SELECT attrelid AS rel, attname::text AS name, attnum, atttypid, attnotnull, attidentity, attgenerated,
  oracle.value(atttypid) AS value,
  attgenerated = '' AND attidentity = '' AND coalesce(pg_get_expr(adbin, adrelid), '') !~ 'nextval' AS assignable
FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
WHERE attnum > 0 AND NOT attisdropped AND attname <> 'id';

-- The paths along own.road with 1 to so many edges.
CREATE FUNCTION oracle.paths(mode text, most integer)
RETURNS TABLE (a integer, b integer, hops bigint, km bigint, towns integer[]) LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY WITH RECURSIVE p (towns, roads, km) AS (
    SELECT ARRAY[r.a, r.b], ARRAY[r.id], r.km::bigint FROM own.road r
    UNION ALL
    SELECT p.towns || r.b, p.roads || r.id, p.km + r.km
    FROM p JOIN own.road r ON r.a = p.towns[cardinality(p.towns)] WHERE cardinality(p.roads) < most)
  SELECT p.towns[1], p.towns[n + 1], n::bigint, p.km, p.towns
  FROM p, cardinality(p.roads) AS n
  WHERE CASE mode
    WHEN 'WALK' THEN TRUE
    WHEN 'TRAIL' THEN n = (SELECT count(DISTINCT x) FROM unnest(p.roads) x)
    WHEN 'ACYCLIC' THEN n + 1 = (SELECT count(DISTINCT x) FROM unnest(p.towns) x)
    WHEN 'SIMPLE' THEN n = (SELECT count(DISTINCT x) FROM unnest(p.towns[:n]) x)
      AND n = (SELECT count(DISTINCT x) FROM unnest(p.towns[2:]) x)
  END;
END $$;
