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
   * Opens a branch of a database in memory. The caller closes it.
   *
   * @param options of a database in memory
   * @throws DatabaseException 0A000 if the database has shards
   */
  StorageEngine openInMemory(StorageOptions options);
}
