-- What changes no result, but is a difference to tools that compare schemas.
CREATE EXTENSION hstore;
CREATE EXTENSION "uuid-ossp";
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
