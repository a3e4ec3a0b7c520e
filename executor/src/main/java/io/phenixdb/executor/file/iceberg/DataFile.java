package io.phenixdb.executor.file.iceberg;

import java.util.List;

/**
 * A Parquet file of a table.
 *
 * @param path absolute, or the address in an object store
 * @param snapshotId of the snapshot that brought it
 * @param sequence the number of that snapshot
 * @param ranges what is known of the values in its columns
 */
public record DataFile(
    String path,
    long rows,
    long sizeBytes,
    long snapshotId,
    long sequence,
    List<FieldRange> ranges) {
  public DataFile {
    ranges = List.copyOf(ranges);
  }
}
