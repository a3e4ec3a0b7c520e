package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;

/**
 * Makes branches of a database while it is used. A branch is another database with the commits up
 * to one moment during the call. It shares the immutable segments and index files, and neither side
 * sees the later changes of the other. Thread-safe.
 */
public interface BranchSource {
  /**
   * Writes a branch of a database in a directory. Files that cannot be hard-linked are copied.
   *
   * @param directory an absent folder; the caller deletes it after a failure
   * @param check called now and then; what it raises ends the work
   * @throws DatabaseException 0A000 if the database has user-defined tiers, XX001, 53100, 58030
   */
  void writeTo(Path directory, Runnable check);

  /**
   * Opens a branch, which loads each vector, text and graph index when that is first used. The
   * caller closes it.
   *
   * @param options of a new branch in memory, or of the directory that {@link #writeTo} has just
   *     written
   * @throws DatabaseException 0A000 if the database is in memory and has shards
   */
  StorageEngine open(StorageOptions options);
}
