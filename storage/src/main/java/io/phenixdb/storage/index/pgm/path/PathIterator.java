package io.phenixdb.storage.index.pgm.path;

import org.jspecify.annotations.Nullable;

/** Lazily enumerates the paths from one vertex. Confined to one thread. */
@FunctionalInterface
public interface PathIterator {
  /** No paths. */
  PathIterator NONE = () -> null;

  /**
   * The next path, which stays as it is until the next call; null behind the last.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 53200 when the search holds too much, 57014
   *     when it must stop
   */
  @Nullable GraphPath next();
}
