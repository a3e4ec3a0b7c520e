package io.phenixdb.sqltests.expression;

import java.util.List;

/** The objects of a database that the {@link CallForms} refer to. */
public final class CallObjects {
  /** The statements that create the objects. */
  public static final List<String> DEFINITIONS =
      List.of(
          """
          CREATE TYPE mood AS ENUM ('sad', 'calm', 'glad');
          CREATE TYPE pair AS (a integer, b text);
          CREATE TABLE part (id serial PRIMARY KEY, name text CONSTRAINT named CHECK (name <> ''), weight integer DEFAULT 7);
          CREATE INDEX by_name ON part (name DESC, weight);
          CREATE TABLE event (day date) PARTITION BY RANGE (day);
          CREATE TABLE may PARTITION OF event FOR VALUES FROM ('2026-05-01') TO ('2026-06-01');
          CREATE VIEW light AS SELECT id FROM part;
          CREATE SEQUENCE ticket;
          CREATE FUNCTION twice(n integer, unit text DEFAULT 'g') RETURNS integer LANGUAGE sql AS 'SELECT 2 * n';
          CREATE FUNCTION halve(n integer, parts integer DEFAULT 2) RETURNS integer LANGUAGE sql AS 'SELECT n / parts';
          COMMENT ON TABLE part IS 'Parts'; COMMENT ON COLUMN part.name IS 'A name'
          """
              .split(";", -1));

  /** The extensions that PostgreSQL needs for the functions that are built in here. */
  public static final List<String> EXTENSIONS =
      List.of(
          "vector",
          "pg_trgm",
          "hstore",
          "ltree",
          "pgcrypto",
          "fuzzystrmatch",
          "unaccent",
          "citext");

  private CallObjects() {}
}
