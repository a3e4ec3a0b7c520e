package io.phenixdb.storage.engine.report;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a backup, a verification or a restore.
 *
 * @param files files of segments, end marks, manifests and log that belong to it
 * @param bytes their size
 * @param reusedFiles those that were there already, from an earlier backup
 * @param copiedBytes bytes that were written, 0 for a verification
 * @param fromMillis the earliest moment that can be restored, in milliseconds since 1970
 * @param untilMillis the latest one
 * @param gap whether records of the log are missing between this backup and the one before, so that
 *     no moment between them can be restored
 * @param lostSchemas the schemas that were dropped since, whose keys are destroyed
 */
public record BackupReport(
    long files,
    long bytes,
    long reusedFiles,
    long copiedBytes,
    long fromMillis,
    long untilMillis,
    boolean gap,
    List<String> lostSchemas) {
  public BackupReport {
    lostSchemas = List.copyOf(lostSchemas);
  }

  /** The report of two shards together. */
  public BackupReport and(BackupReport other) {
    return new BackupReport(
        files + other.files,
        bytes + other.bytes,
        reusedFiles + other.reusedFiles,
        copiedBytes + other.copiedBytes,
        Math.max(fromMillis, other.fromMillis),
        Math.max(untilMillis, other.untilMillis),
        gap || other.gap,
        Stream.concat(lostSchemas.stream(), other.lostSchemas.stream())
            .distinct()
            .sorted()
            .toList());
  }
}
