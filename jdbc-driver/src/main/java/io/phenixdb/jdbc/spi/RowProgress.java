package io.phenixdb.jdbc.spi;

/**
 * The progress of a statement.
 *
 * @param done rows read, loaded, written or moved
 * @param total rows that will have been done at the end, or -1 when unknown
 */
public record RowProgress(long done, long total) {
  /** Of a statement that does nothing, or tells nothing. */
  public static final RowProgress UNKNOWN = new RowProgress(0, -1);
}
