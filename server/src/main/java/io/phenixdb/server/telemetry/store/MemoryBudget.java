package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** Bounds the memory that the values of one request take. Confined to one thread. */
final class MemoryBudget {
  private final long limitBytes;
  private long usedBytes;

  MemoryBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Counts an allocation, and raises 54000 beyond the limit. */
  void charge(long bytes) {
    usedBytes += bytes;
    require();
  }

  /** Raises 54000 if the limit has been exceeded. */
  void require() {
    if (usedBytes > limitBytes) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the values of the request need more than %s bytes of memory; send smaller batches"
              .formatted(limitBytes));
    }
  }
}
