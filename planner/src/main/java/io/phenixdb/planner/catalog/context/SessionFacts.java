package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** What statements about roles and databases ask of their session. */
public interface SessionFacts {
  /** For statements that the engine runs by itself. */
  SessionFacts NONE = new SessionFacts() {};

  /** The session user, which need not be a role; empty for none. */
  default String user() {
    return "";
  }

  /** The name of the session's database. */
  default String database() {
    return "";
  }

  /** The own name of a database, which may have an alias; 3D000 for an unknown one. */
  default String databaseNamed(String name) {
    throw withoutSession();
  }

  /** Whether a name means the session's database. */
  default boolean isOwnDatabase(String name) {
    return true;
  }

  /**
   * How often {@link #isOwnDatabase} was asked. A plan that has asked holds in this database alone,
   * and not in its branches.
   */
  default int databaseChecks() {
    return 0;
  }

  /** The owner of a database's default schema; null for an unknown database. */
  default @Nullable String ownerOf(String database) {
    throw withoutSession();
  }

  /** The session's time zone. */
  default ZoneId zone() {
    return ZoneOffset.UTC;
  }

  /** Whether a body of BEGIN ATOMIC that cannot run yet is an error. */
  default boolean checksFunctionBodies() {
    return true;
  }

  /** The microseconds since 1970 of a text, as the session reads a timestamp with time zone. */
  default long moment(String text) {
    throw withoutSession();
  }

  /**
   * The own name of a setting that sessions can begin with.
   *
   * @param value must be valid for it, or null
   */
  default String setting(String name, @Nullable String value) {
    throw withoutSession();
  }

  private static DatabaseException withoutSession() {
    return new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, "this statement needs a session");
  }
}
