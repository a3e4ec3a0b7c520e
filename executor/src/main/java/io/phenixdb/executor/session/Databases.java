package io.phenixdb.executor.session;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.LockWait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The databases of one server: the main one, and those that CREATE DATABASE has made. They have the
 * same roles. Thread-safe.
 */
public interface Databases {
  /** The names of all, the main one first. */
  List<String> names();

  /** The database of a name, which is opened if need be; 3D000 when there is none. */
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
   * Locks the roles that some catalog changes of a session alter or use, against the sessions of
   * other databases.
   *
   * @return null if the changes concern no role
   * @throws DatabaseException 55P03 when the wait is too long, 2BP01 when another database needs a
   *     role that is dropped
   */
  @Nullable RoleLock lockRoles(
      String database, long sessionId, List<CatalogChange> changes, LockWait wait);

  /**
   * Applies the changes that a committed transaction of another database has for this one.
   *
   * @throws DatabaseException 08007 if that fails
   */
  void change(String name, List<CatalogChange> changes);

  /** The roles that a transaction has locked. */
  interface RoleLock {
    /** Repeats the changes of roles in all other databases, once they are committed. */
    void share();

    /** Releases the roles. Called once, when the changes are shared or undone. */
    void release();
  }

  /**
   * Has the newest master key take over in a database, and in all others with the same master keys.
   *
   * @throws DatabaseException 55000 when it is not encrypted, or all use the newest key already
   */
  void rotateEncryptionKeys(String database);
}
