package io.phenixdb.storage.engine.report;

/**
 * Receives the progress of a backup or restore. It may throw to cancel it, which leaves an
 * incomplete folder.
 */
@FunctionalInterface
public interface BackupProgress {
  /** Bytes copied or read so far, of as many as are known to be. */
  void advanced(long doneBytes, long totalBytes);
}
