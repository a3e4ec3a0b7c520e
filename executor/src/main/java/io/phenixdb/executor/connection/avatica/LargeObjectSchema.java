package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.DeferredStatement;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * PostgreSQL's large objects as an ordinary table with functions in SQL, so that transactions,
 * dumps, backups and replication need nothing of their own. They are created for the first
 * statement that calls one, in its transaction and with its privileges. Stateless.
 */
final class LargeObjectSchema {
  private static final Pattern CALL =
      Pattern.compile(
          "\\blo_(?:creat|create|from_bytea|get|put|set|unlink)\\s*\\(", Pattern.CASE_INSENSITIVE);

  private static final String DEFINITIONS =
      """
      DO $all$ BEGIN
      CREATE SCHEMA IF NOT EXISTS phenix_lo;
      CREATE SEQUENCE IF NOT EXISTS phenix_lo.object_id START 16384;
      CREATE TABLE IF NOT EXISTS phenix_lo.object (id bigint PRIMARY KEY, data bytea NOT NULL);
      CREATE OR REPLACE FUNCTION public.lo_from_bytea(bigint, bytea) RETURNS bigint STRICT LANGUAGE sql AS $$
        INSERT INTO phenix_lo.object VALUES (coalesce(nullif($1, 0), nextval('phenix_lo.object_id')), $2)
        RETURNING id $$;
      CREATE OR REPLACE FUNCTION public.lo_create(bigint) RETURNS bigint STRICT LANGUAGE sql AS $$
        SELECT public.lo_from_bytea($1, '') $$;
      CREATE OR REPLACE FUNCTION public.lo_creat(integer) RETURNS bigint STRICT LANGUAGE sql AS $$
        SELECT public.lo_create(0) $$;
      CREATE OR REPLACE FUNCTION public.lo_get(bigint) RETURNS bytea STRICT LANGUAGE plpgsql AS $$
        DECLARE content bytea := (SELECT data FROM phenix_lo.object WHERE id = $1);
        BEGIN
          IF content IS NULL THEN
            RAISE 'large object % does not exist', $1 USING ERRCODE = '42704';
          END IF;
          RETURN content;
        END $$;
      CREATE OR REPLACE FUNCTION public.lo_get(bigint, bigint, integer) RETURNS bytea STRICT LANGUAGE sql AS $$
        SELECT substr(public.lo_get($1), $2::integer + 1, $3) $$;
      CREATE OR REPLACE FUNCTION public.lo_set(bigint, bytea) RETURNS void STRICT LANGUAGE sql AS $$
        SELECT public.lo_get($1);
        UPDATE phenix_lo.object SET data = $2 WHERE id = $1 $$;
      CREATE OR REPLACE FUNCTION public.lo_put(bigint, bigint, bytea) RETURNS void STRICT LANGUAGE sql AS $$
        SELECT public.lo_get($1);
        UPDATE phenix_lo.object
        SET data = overlay(data || decode(repeat('00', $2::integer - length(data)), 'hex')
          PLACING $3 FROM $2::integer + 1)
        WHERE id = $1 $$;
      CREATE OR REPLACE FUNCTION public.lo_unlink(bigint) RETURNS integer STRICT LANGUAGE sql AS $$
        SELECT public.lo_get($1);
        DELETE FROM phenix_lo.object WHERE id = $1 RETURNING 1 $$;
      END $all$
      """;

  private LargeObjectSchema() {}

  /**
   * Prepares a statement. If it lacks a function for large objects, the table and the functions are
   * created first. A statement that finds all its functions costs nothing more.
   */
  static PreparedStatement prepare(
      Session session, String sql, Supplier<PreparedStatement> prepare) {
    try {
      PreparedStatement statement = prepare.get();
      if (!(statement instanceof DeferredStatement) || !isMissingFor(session, sql)) {
        return statement;
      }
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.UNDEFINED_FUNCTION || !isMissingFor(session, sql)) {
        throw failure;
      }
    }
    try (PreparedStatement create = session.prepare(DEFINITIONS)) {
      create.execute(List.of(), 0, 0).close();
    }
    return prepare.get();
  }

  private static boolean isMissingFor(Session session, String sql) {
    return CALL.matcher(sql).find()
        && lacksFunction(session, "SELECT lo_get(0)")
        && lacksFunction(session, sql);
  }

  private static boolean lacksFunction(Session session, String sql) {
    try {
      session.prepare(sql).close();
      return false;
    } catch (DatabaseException failure) {
      return failure.state() == SqlState.UNDEFINED_FUNCTION;
    }
  }
}
