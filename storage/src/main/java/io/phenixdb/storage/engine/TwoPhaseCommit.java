package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The prepared transactions of a database. Such a transaction is durable, belongs to no session and
 * keeps its locks until it is committed or rolled back by its name. Thread-safe.
 */
public interface TwoPhaseCommit {
  /** The most transactions that are prepared at once. */
  int MAX_PREPARED = 10_000;

  /** The longest name, in bytes of UTF-8. */
  int MAX_NAME_BYTES = 199;

  /**
   * A prepared transaction.
   *
   * @param name its global identifier
   * @param owner the role that has prepared it
   * @param preparedMicros when, since 1970
   */
  record Prepared(long transactionId, String name, String owner, long preparedMicros) {}

  /**
   * Checks all that a commit checks, stores the transaction and takes it over. The caller must not
   * use it afterwards. After an error it is rolled back.
   *
   * @param advisory the advisory locks that it keeps; the caller releases its own hold on them
   * @throws DatabaseException what a commit raises; 0A000 with shards, catalog changes, temporary
   *     or foreign tables; 22023 or 42710 for a name that is too long or in use; 53200 beyond
   *     {@link #MAX_PREPARED}; 08007 if it may be prepared all the same
   */
  void prepare(
      Transaction transaction,
      String name,
      String owner,
      Collection<AdvisoryLocks.Request> advisory);

  /**
   * Commits a prepared transaction or rolls it back. No error rolls it back.
   *
   * @param permission raises an error if the caller may not end that transaction
   * @throws DatabaseException 42704 if it is certain that there is none of the name; 55000 while
   *     another thread prepares or ends it; 25006 on a follower; 08007 if the leader has changed
   */
  void finish(String name, boolean commits, Consumer<Prepared> permission);

  /** Those that this node knows of, the oldest first. A follower may lag behind. */
  List<Prepared> list();

  /** The age of the oldest one in {@link #list}, or 0. */
  double oldestSeconds();
}
