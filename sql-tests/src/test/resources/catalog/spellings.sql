-- What changes no result, but is a difference to tools that compare schemas.
CREATE EXTENSION hstore;
CREATE EXTENSION "uuid-ossp";
CREATE EXTENSION pg_trgm;
CREATE EXTENSION citext;
CREATE EXTENSION ltree;
CREATE EXTENSION unaccent;
DROP EXTENSION citext, ltree;
COMMENT ON EXTENSION unaccent IS 'it''s for searches';
CREATE FUNCTION words(text) RETURNS text IMMUTABLE RETURN upper($1);
CREATE FUNCTION seconds(text) RETURNS numeric IMMUTABLE
  RETURN EXTRACT(epoch FROM $1::timestamptz AT TIME ZONE 'utc');
CREATE TABLE event (
  id int, body jsonb, name text, open boolean, kind text CHECK (kind IN ('a', 'b')),
  seen timestamp DEFAULT (now() AT TIME ZONE 'utc'),
  kept timestamp DEFAULT timezone('utc', now()),
  title text GENERATED ALWAYS AS (words(COALESCE(CAST(body ->> 'title' AS varchar), ''))) STORED,
  CHECK (id::varchar <> id::text || 'x'));
CREATE INDEX ON event (left(name, 3), coalesce(id, 0)) WHERE open;
CREATE INDEX ON event (((seen + interval '1 day') AT TIME ZONE (name || '')));
CREATE VIEW shown AS SELECT id::varchar AS code, id::text AS label,
  seen AT TIME ZONE 'utc' AT TIME ZONE name AS local FROM event;
CREATE FUNCTION terms(text) RETURNS tsquery IMMUTABLE
  RETURN CASE WHEN words($1) = '' THEN to_tsquery('') ELSE to_tsquery('simple', words($1) || ':*') END;
CREATE TABLE post (
  id int, code varchar(9) CHECK (code <> '' AND code LIKE 'p%'), body jsonb,
  made timestamp(6), sent timestamptz(6)[], at time(6), changed timestamp,
  state text GENERATED ALWAYS AS (body #>> '{state, current}') STORED,
  tagged boolean GENERATED ALWAYS AS (jsonb_path_exists(body, '$."tag"'::jsonpath)) STORED,
  found tsvector GENERATED ALWAYS AS (to_tsvector('simple', replace(code, '-', ' '))) STORED);
ALTER TABLE post ALTER changed TYPE timestamp(6), ALTER at TYPE time;
CREATE TABLE draft (LIKE post);
CREATE INDEX post_text ON post ((id::varchar) varchar_pattern_ops);
CREATE UNIQUE INDEX post_key ON post (lower(code)) WHERE id = NULL::int OR code = 'x';
CREATE INDEX post_like ON post USING gin (code gin_trgm_ops);
