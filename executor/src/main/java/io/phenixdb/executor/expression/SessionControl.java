package io.phenixdb.executor.expression;

import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations of a statement on its own and other sessions. Thread-safe. */
public interface SessionControl {
  /** The id of the statement's session, as in {@code sys.sessions}. */
  long ownId();

  /** How the session's user was authenticated, as {@code method:name}; null if it was not. */
  default @Nullable String login() {
    return null;
  }

  /**
   * Whether the session has a narrowed token, so that other sessions of its user are not its own.
   */
  default boolean isNarrowed() {
    return false;
  }

  /** Whether the session has asked for a read-only transaction. */
  default boolean isReadOnlyTransaction() {
    return false;
  }

  /** Raises 42501 if {@code enable_side_effects} is off; {@code action} is such an effect. */
  default void requireSideEffects(String action) {}

  /** Raises 42501 also if the session's token allows only SELECT. */
  default void refuseReadOnlyToken(String action) {}

  /**
   * Cancels what a session runs.
   *
   * @return false when there is no such session
   * @throws io.phenixdb.storage.error.DatabaseException 42501 for a session of another user, unless
   *     a superuser asks
   */
  boolean cancel(long sessionId);

  /**
   * Changes a setting of the statement's own session, as SET does.
   *
   * @param value null for the default
   * @param local whether until the transaction ends
   * @return the value that is in force now
   */
  String change(String setting, @Nullable String value, boolean local);

  /** Whether a server runs that has a setting. */
  default boolean hasServerSetting(String name) {
    return false;
  }

  /** The names of the databases of the server. */
  List<String> databases();

  /** The engine of a database of the server; 3D000 for an unknown name. */
  StorageEngine engineOf(String database);

  /** The schemas of the setting search_path that exist, in order. */
  List<String> searchPath();

  /** A cursor or a portal, with the statement that has opened it. */
  record OpenCursor(String name, String statement, boolean held, boolean scrollable) {}

  /** The cursors of the session that have a name. */
  default List<OpenCursor> cursors() {
    return List.of();
  }

  /**
   * A statement that has a name in the session.
   *
   * @param types the parameters' types, each as its OID or in SQL
   * @param fromSql whether PREPARE has named it, and not a message of the protocol
   */
  record Prepared(
      String name, String statement, List<String> types, Instant time, boolean fromSql) {}

  /** The prepared statements of the session that have a name. */
  default List<Prepared> preparedStatements() {
    return List.of();
  }

  /** The connection of the session's client; null unless it uses the PostgreSQL port. */
  default @Nullable ClientSocket socket() {
    return null;
  }

  /** The text of the client's statement that runs now, or null. */
  default @Nullable String currentStatement() {
    return null;
  }

  /** Whether a session of the server is open. */
  default boolean exists(long sessionId) {
    return false;
  }

  /** The advisory locks of the session. */
  SessionLocks locks();

  /** The sessions that keep one from getting a lock. */
  default List<Long> blockersOf(long sessionId) {
    return List.of();
  }

  /** The channels as the session uses them. */
  SessionChannels channels();

  /** Ends a session: what it runs is cancelled, its transaction rolled back. As above. */
  boolean end(long sessionId);

  /** When the session's open transaction began; null if the statement is one of its own. */
  default @Nullable Instant transactionStart() {
    return null;
  }

  /**
   * Whether the session may still roll its transaction back to a position above {@code after} and
   * up to {@code upTo}: that of a savepoint, of the statement, or of a block that handles errors.
   */
  default boolean mayRollBackBetween(int after, int upTo) {
    return true;
  }

  /** The time by the database's clock. */
  default Instant currentTime() {
    return Instant.now();
  }

  /**
   * Names the snapshot of the session's transaction for other sessions, until that transaction
   * ends.
   */
  String exportSnapshot(Transaction transaction);

  /**
   * The user whose privileges a name has. A session from before the first role keeps all of them.
   */
  default String rightsOf(String user) {
    return user;
  }
}
