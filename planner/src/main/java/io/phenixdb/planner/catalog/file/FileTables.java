package io.phenixdb.planner.catalog.file;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** Resolves external files and their schemas. The caller checks privileges. Thread-safe. */
@FunctionalInterface
public interface FileTables {
  /** Finds none. */
  FileTables NONE =
      request -> {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED, "files cannot be read as tables here");
      };

  /**
   * Looks at files until their columns are known.
   *
   * @throws DatabaseException 58P01 for no such file, 0A000 for a format that nobody reads, 22P04
   *     for damage, 22023 for an option that does not fit, 22000 for what may mean two things
   */
  FileTable find(FileRequest request);
}
