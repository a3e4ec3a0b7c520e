package io.phenixdb.executor.session;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The databases of one server: the main one, and those that CREATE DATABASE has made. They have the
 * same roles. Thread-safe.
 */
public interface Databases {
  /** The names of all, the main one first. */
  List<String> names();

  /** The engines of those that are open. Any but the main one may close at any moment. */
  List<StorageEngine> openEngines();

  /** The database of a name, which opens when it is used; 3D000 when there is none. */
  Database get(String name);

  /**
   * Makes a database.
   *
   * @param template the database that it is a branch of, or null
   * @param owner the role that owns its default schema, or null
   * @param check called now and then; what it raises ends the work
   * @throws DatabaseException 42P04 when the name is taken, 0A000 in a cluster
   */
  void create(String name, @Nullable String template, @Nullable String owner, Runnable check);

  /**
   * Closes a database and deletes its files.
   *
   * @param force whether its sessions are ended; otherwise 55006 unless they end within a few
   *     seconds
   */
  void drop(String name, boolean force, Runnable check);

  /**
   * Locks the roles that some catalog changes of a transaction alter or use, against the sessions
   * of other databases.
   *
   * @return what the transaction must change first, so that its database has stored those roles
   * @throws DatabaseException 55P03 when the wait is too long, 2BP01 when another database needs a
   *     role that is dropped, 40001 when the statement was planned with outdated roles
   */
  List<CatalogChange> lockRoles(RoleUser user, List<CatalogChange> changes);

  /**
   * A transaction that alters or uses roles.
   *
   * @param atEnd takes a step for the moment when the changes are committed or undone
   */
  record RoleUser(
      String database,
      long sessionId,
      StorageEngine engine,
      Transaction transaction,
      LockWait lockWait,
      Consumer<Runnable> atEnd) {}

  /** Stores the roles of the server in one of its databases, so that a backup has them. */
  void storeRoles(StorageEngine engine);

  /**
   * Applies the changes that a committed transaction of another database has for this one.
   *
   * @throws DatabaseException 08007 if that fails
   */
  void change(String name, List<CatalogChange> changes);

  /**
   * Has the newest master key take over in a database, and in all others with the same master keys.
   *
   * @throws DatabaseException 55000 when it is not encrypted, or all use the newest key already
   */
  void rotateEncryptionKeys(String database);
}
