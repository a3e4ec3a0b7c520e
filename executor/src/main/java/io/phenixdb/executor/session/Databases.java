package io.phenixdb.executor.session;

import io.phenixdb.storage.catalog.CatalogChange;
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
   * Prepares to repeat changes of roles in all databases but one; 2BP01 when one of them needs a
   * role that is dropped.
   *
   * @return what repeats them, once they are committed
   */
  Runnable share(String source, List<CatalogChange> changes);
}
