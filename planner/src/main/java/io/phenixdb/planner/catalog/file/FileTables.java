package io.phenixdb.planner.catalog.file;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * Resolves external files and their schemas. The caller checks privileges. Thread-safe.
 *
 * <p>Types are inferred from the beginning of a file, since reading all of it would double the time
 * of a load. A later value that does not fit is an error.
 */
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
   * @throws DatabaseException 58P01 for a missing file, 0A000 for an unsupported format, 22P04 for
   *     corruption, 22023 for an invalid option, 22000 for ambiguous data
   */
  FileTable find(FileRequest request);

  /** Whether it reads a format of this name. */
  default boolean hasFormat(String name) {
    return false;
  }
}
