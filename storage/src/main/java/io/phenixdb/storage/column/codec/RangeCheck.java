package io.phenixdb.storage.column.codec;

/** Verifies those bytes of a block that are read, where not all of them are. */
@FunctionalInterface
public interface RangeCheck {
  /** For bytes that were verified before. */
  RangeCheck NONE = (from, to) -> Integer.MAX_VALUE;

  /**
   * Verifies some bytes.
   *
   * @param from the first of them, counted from the start of the block
   * @param to behind the last
   * @return behind the last byte that is known to be right now; at least {@code to}
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when they are damaged
   */
  int check(int from, int to);
}
