package io.phenixdb.storage.engine.report;

/** How often a row is read, in four classes; reads of earlier days count less. */
public enum HeatClass {
  /** At least 64 times. */
  BUSY(64),
  /** At least 8 times. */
  REGULAR(8),
  /** At least twice. */
  OCCASIONAL(2),
  /** Once or never. */
  IDLE(0);

  private final long leastReads;

  HeatClass(long leastReads) {
    this.leastReads = leastReads;
  }

  /** The class of a row that was read so often. */
  public static HeatClass of(double reads) {
    for (HeatClass heat : values()) {
      if (reads >= heat.leastReads) {
        return heat;
      }
    }
    return IDLE;
  }
}
