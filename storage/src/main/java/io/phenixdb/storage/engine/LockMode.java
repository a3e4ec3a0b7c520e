package io.phenixdb.storage.engine;

import java.util.stream.IntStream;

/** PostgreSQL's lock modes with their conflict table, from the weakest to the strongest. */
public enum LockMode {
  ACCESS_SHARE(".......X"),
  ROW_SHARE("......XX"),
  /** Of every writer of a table. */
  ROW_EXCLUSIVE("....XXXX"),
  SHARE_UPDATE_EXCLUSIVE("...XXXXX"),
  SHARE("..XX.XXX"),
  SHARE_ROW_EXCLUSIVE("..XXXXXX"),
  EXCLUSIVE(".XXXXXXX"),
  ACCESS_EXCLUSIVE("XXXXXXXX");

  private final int conflicts;

  /** A mode with its row of the table: an X for each mode that it conflicts with. */
  LockMode(String row) {
    this.conflicts =
        IntStream.range(0, row.length()).map(i -> row.charAt(i) == 'X' ? 1 << i : 0).sum();
  }

  /** Its bit in a set of modes. */
  public int bit() {
    return 1 << ordinal();
  }

  /** Whether it conflicts with any mode of a set. */
  public boolean conflictsWith(int modes) {
    return (conflicts & modes) != 0;
  }

  /** Whether it is an intention lock. Those never conflict with each other. */
  public boolean isIntention() {
    return compareTo(ROW_EXCLUSIVE) <= 0;
  }

  /** Whether it keeps others from writing a table. */
  public boolean blocksWriters() {
    return conflictsWith(ROW_EXCLUSIVE.bit());
  }
}
