package io.phenixdb.executor.session;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.storage.engine.IsolationLevel;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection to a database: its current transaction and settings. Confined to one
 * thread at a time, except for {@link #cancel}.
 *
 * <p>With auto-commit each statement is a transaction of its own that ends when its result is
 * closed or exhausted; BEGIN opens one that lasts until COMMIT or ROLLBACK. An error inside an
 * explicit transaction undoes the statement alone; the transaction continues.
 */
public interface Session extends AutoCloseable {

  /** A number that is unique within the database. */
  long id();

  /**
   * Parses and plans a statement.
   *
   * @throws io.phenixdb.storage.error.DatabaseException what is wrong with it, with its position
   */
  PreparedStatement prepare(String sql);

  /**
   * Prepares a statement that is meant to be executed once. It may share the plan of texts that
   * differ in their literals alone.
   */
  default PreparedStatement prepareOnce(String sql) {
    return prepare(sql);
  }

  /** Prepares a statement whose generated keys are wanted. */
  PreparedStatement prepare(
      String sql, io.phenixdb.planner.catalog.context.GeneratedKeys generatedKeys);

  /** Prepares a statement with all options. */
  default PreparedStatement prepare(String sql, Preparation how) {
    return how.once() ? prepareOnce(sql) : prepare(sql, how.generatedKeys());
  }

  /** The zone in which moments are read and shown. */
  default ZoneId zone() {
    return ZoneId.of(TimeZones.fromPostgres(option(SettingDefinition.TIME_ZONE)));
  }

  /**
   * Tells the catalog about a client of the PostgreSQL port.
   *
   * @param prepared lists the statements that messages of the protocol have named; it is called
   *     only while a statement of the session runs
   */
  default void setClient(ClientSocket socket, Supplier<List<SessionControl.Prepared>> prepared) {}

  /** Whether auto-commit is on, which is the default. */
  boolean autoCommit();

  /** Switching auto-commit on commits an open transaction. */
  void setAutoCommit(boolean autoCommit);

  /** Commits the open transaction, if any. */
  void commit();

  /** Rolls the open transaction back, if any. */
  void rollback();

  /** Whether a transaction is open. */
  boolean inTransaction();

  /**
   * Marks a savepoint in the open transaction (opening one if need be); an equal name shadows the
   * earlier one.
   */
  void savepoint(String name);

  /** Undoes what happened since the savepoint; 3B001 for an unknown name. */
  void rollbackToSavepoint(String name);

  void releaseSavepoint(String name);

  IsolationLevel isolation();

  /** Takes effect with the next transaction; 25001 inside one that has already read or written. */
  void setIsolation(IsolationLevel isolation);

  boolean readOnly();

  void setReadOnly(boolean readOnly);

  String schema();

  /** 3F000 when there is no such schema. */
  void setSchema(String schema);

  /** The session user. */
  String user();

  /** The session user, with the token of the login. */
  default Identity identity() {
    return Identity.of(user());
  }

  /** In whose name statements run: the user, or what SET ROLE has said. */
  String role();

  /**
   * Runs statements in the name of a role from now on; null for the user again. 42704 for an
   * unknown role, 42501 for one that the user is no member of.
   */
  void setRole(@Nullable String role);

  /** A setting as SHOW prints it; 42704 for an unknown name. */
  String option(String name);

  /**
   * A number that changes whenever a setting that outlasts transactions does, so that clients need
   * not read them all after each statement. Negative if the session cannot tell.
   */
  default long settingsVersion() {
    return -1;
  }

  /**
   * A value that stays equal for as long as queries of the definitions in the catalog give the same
   * rows. Null if the session cannot tell, or if such a query would be part of a longer
   * transaction.
   */
  default @Nullable Object catalogStamp() {
    return null;
  }

  /** Changes a setting as SET does; 42704 or 22023 when name or value are no good. */
  void setOption(String name, String value);

  /**
   * Takes the rows of COPY FROM STDIN from a client that sends them as the statement runs, or from
   * none.
   */
  default void setCopySource(@Nullable CopySource source) {
    throw new UnsupportedOperationException("rows follow in the statement's text");
  }

  /**
   * Hands notices to a listener as they are raised; without one they become warnings of the result.
   */
  default void onNotice(Consumer<Notice> listener) {}

  /** Tells a listener the reason when another session or a time limit ends this one. */
  default void onEnd(Consumer<String> listener) {}

  /** Where what arrives on the channels that it listens to waits to be taken. */
  default Inbox inbox() {
    return new Inbox();
  }

  /** Whether it holds an advisory lock on this node; callable from any thread. */
  default boolean holdsAdvisoryLocks() {
    return false;
  }

  /** What runs now, open results included; callable from any thread. */
  Collection<StatementActivity> running();

  /** Cancels the statement that is running, if any (57014); callable from any thread. */
  void cancel();

  /**
   * A request of the client begins that {@link #cancelRequest} may be meant for: one that prepares
   * a statement and runs it, for example.
   */
  default void beginRequest() {}

  /** A pool gives the session to another user, whose reads do not continue the last ones. */
  default void reassign() {}

  /** Whether the current thread is inside one of its calls, as a Java function is. */
  default boolean isCallingBack() {
    return false;
  }

  /**
   * Cancels the request that has begun, also where its statement is still being planned; callable
   * from any thread.
   */
  default void cancelRequest() {
    cancel();
  }

  /** Whether it is open: others may end it ({@code pg_terminate_backend}). */
  default boolean isOpen() {
    return true;
  }

  /** Rolls back and disconnects; an in-memory database goes with its last session. */
  @Override
  void close();
}
