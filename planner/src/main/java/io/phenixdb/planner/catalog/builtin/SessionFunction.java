package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.bound;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.UUID;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/** Functions that read the state of the session or the database. */
public enum SessionFunction implements ScalarFunction {
  CURRENT_USER(
      takes()
          .gives(VARCHAR)
          .named("CURRENT_USER", "USER", "CURRENT_ROLE")
          .varying(Stability.SESSION)),
  SESSION_USER(takes().gives(VARCHAR).varying(Stability.SESSION)),
  /** The method and the name of the login; NULL without authentication. */
  SYSTEM_USER(takes().gives(VARCHAR).nullable().varying(Stability.STATEMENT)),
  /** It is NULL if no schema of the search path exists. */
  CURRENT_SCHEMA(takes().gives(VARCHAR).nullable().varying(Stability.SESSION)),
  CURRENT_CATALOG(
      takes()
          .gives(VARCHAR)
          .named("CURRENT_CATALOG", "CURRENT_DATABASE")
          .varying(Stability.SESSION)),
  VERSION(takes().gives(VARCHAR).varying(Stability.SESSION)),
  /** Argument: name of a setting [, whether NULL stands for one that is unknown]. */
  CURRENT_SETTING(
      takes(VARCHAR, BOOLEAN).requiring(1).gives(VARCHAR).nullable().varying(Stability.SESSION)),
  /**
   * Arguments: name of a setting, its value or NULL for the default, whether until the transaction
   * ends; the value in force.
   */
  SET_CONFIG(takes(VARCHAR, VARCHAR, BOOLEAN).gives(VARCHAR).seesNulls().varying(Stability.EFFECT)),
  /** Argument: the id of a sequence; the value that the session took from it last. */
  CURRVAL(takes(BIGINT).gives(BIGINT).varying(Stability.ROW)),
  /** Argument: the id of a sequence; the value that it gave last, or the first one. */
  SEQUENCE_VALUE(takes(BIGINT).gives(BIGINT).varying(Stability.ROW).hidden()),
  /** Argument: the id of a sequence; whether it has given that value. */
  SEQUENCE_IS_CALLED(takes(BIGINT).gives(BOOLEAN).varying(Stability.ROW).hidden()),
  /** The value that the session took last from any sequence. */
  LASTVAL(takes().gives(BIGINT).varying(Stability.ROW)),
  /** NEXTVAL of a sequence whose id is computed. */
  NEXTVAL_OF(Declaration.operator().varying(Stability.EFFECT)),
  /** Arguments: the id of a sequence, a value [, whether it counts as taken]; the value. */
  SETVAL(takes(BIGINT, BIGINT, BOOLEAN).requiring(2).gives(BIGINT).varying(Stability.EFFECT)),
  /** The id of the session that asks. */
  SESSION_ID(takes().gives(BIGINT).varying(Stability.STATEMENT).named("PG_BACKEND_PID")),
  /** Argument: the id of a session; cancels what it runs; whether there is such a session. */
  CANCEL_SESSION(takes(BIGINT).gives(BOOLEAN).varying(Stability.EFFECT).named("PG_CANCEL_BACKEND")),
  /**
   * Arguments: the id of a session [, milliseconds to wait for its end]; ends it; whether there is
   * such a session, and it has ended in time.
   */
  END_SESSION(
      takes(BIGINT, BIGINT)
          .requiring(1)
          .gives(BOOLEAN)
          .varying(Stability.EFFECT)
          .named("PG_TERMINATE_BACKEND")),
  /** Argument: the id of a session; the sessions that keep it from getting a lock. */
  PG_BLOCKING_PIDS(takes(BIGINT).gives(DataType.array(DataType.INTEGER)).varying(Stability.ROW)),
  /** Arguments: the id of a session, and of others; whether one of them keeps it from a lock. */
  PG_ISOLATION_TEST_SESSION_IS_BLOCKED(
      takes(BIGINT, DataType.array(DataType.INTEGER)).gives(BOOLEAN).varying(Stability.ROW)),
  /** Arguments: a channel, a text; all who listen get it when the transaction has committed. */
  PG_NOTIFY(takes(VARCHAR, VARCHAR).gives(VARCHAR).seesNulls().varying(Stability.EFFECT)),
  /** An identifier of the current snapshot, for SET TRANSACTION SNAPSHOT. */
  PG_EXPORT_SNAPSHOT(takes().gives(VARCHAR).varying(Stability.EFFECT)),
  /** Argument: seconds to wait; an empty text. */
  PG_SLEEP(takes(DataType.DOUBLE).gives(VARCHAR).varying(Stability.EFFECT)),
  PG_SLEEP_UNTIL(takes(DataType.TIMESTAMP_TZ).gives(VARCHAR).varying(Stability.EFFECT)),
  /** The channels that the session listens to. */
  LISTENING_CHANNELS(takes().gives(Parameters.TEXTS).varying(Stability.STATEMENT).hidden()),
  /**
   * Argument: milliseconds to wait at most; what has arrived for the session, each an object with
   * the members channel, payload and session_id.
   */
  NOTIFICATIONS_TAKEN(
      takes(BIGINT).gives(DataType.array(DataType.JSON)).varying(Stability.EFFECT).hidden()),
  /** A random UUID (version 4). */
  GEN_RANDOM_UUID(takes().gives(UUID).named("GEN_RANDOM_UUID", "UUIDV4").varying(Stability.CALL)),
  /** A UUID that begins with the time (version 7), so that keys made one after another are near. */
  UUIDV7(takes().gives(UUID).varying(Stability.CALL)),
  /**
   * Arguments: the id of a property graph, the position of an edge table in it, the id of a row of
   * that table, the ordinal of an {@link EdgeMeasure}, and a total; that measure of the edge.
   */
  EDGE_PROBABILITY(bound().varying(Stability.STATEMENT));

  private final Declaration declaration;

  SessionFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public boolean isVoid() {
    return this == PG_SLEEP || this == PG_SLEEP_UNTIL || this == PG_NOTIFY;
  }
}
