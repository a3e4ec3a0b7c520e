package io.phenixdb.executor.file.mirror;

import io.phenixdb.executor.file.iceberg.DataFile;
import io.phenixdb.executor.file.iceberg.FieldRange;
import java.util.List;

/**
 * A data file of a mirror.
 *
 * @param name a UUID, without folder and ending
 * @param crc32c of the whole file
 * @param snapshotId of the snapshot that brought it
 * @param sequence the number of that snapshot
 * @param ranges what is known of the values in its columns
 */
record MirrorFile(
    String name,
    long rows,
    long sizeBytes,
    long crc32c,
    long snapshotId,
    long sequence,
    List<FieldRange> ranges) {
  MirrorFile {
    ranges = List.copyOf(ranges);
  }

  /** The file in the folder of the table. */
  String path() {
    return "data/" + name + ".parquet";
  }

  DataFile described(String location) {
    return new DataFile(location + "/" + path(), rows, sizeBytes, snapshotId, sequence, ranges);
  }
}
