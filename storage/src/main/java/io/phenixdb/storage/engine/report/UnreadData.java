package io.phenixdb.storage.engine.report;

/** The rows in blocks that have not been read for some time, and their share of the files. */
public record UnreadData(long rows, long bytes) {
  /** Nothing. */
  public static final UnreadData NONE = new UnreadData(0, 0);

  /** Both together. */
  public UnreadData plus(UnreadData other) {
    return new UnreadData(rows + other.rows, bytes + other.bytes);
  }
}
