package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.spill.SpillFiles;
import io.phenixdb.storage.column.batch.Batch;

/** The memory, threads and time that the statements of a session get. Confined to the session. */
final class StatementLimits {
  /** About what the batches in flight on one thread take; they have no account. */
  private static final long THREAD_BYTES = 8L * Batch.TARGET_BYTES;

  private final SessionServices services;
  private final SessionSettings settings;
  private final RequestCancel requestCancel;

  StatementLimits(SessionServices services, SessionSettings settings, RequestCancel requestCancel) {
    this.services = services;
    this.settings = settings;
    this.requestCancel = requestCancel;
  }

  /** What the next statement may use; the caller closes it. */
  StatementResources newResources() {
    long memoryBytes = services.memory().targetBytes();
    int threads = settings.parallelism(services.workers().threads());
    if (memoryBytes < services.memory().limitBytes()) {
      threads = Math.clamp(memoryBytes / THREAD_BYTES, 1, threads);
    }
    return new StatementResources(
        services.memory().child("the statement", Long.MAX_VALUE),
        new SpillFiles(services.temporaryFolder(), settings.temporaryFileLimitBytes()),
        settings.workMemoryBytes(memoryBytes),
        services.workers(),
        threads,
        settings.optimizer().perturbation());
  }

  /**
   * What stops the next piece of a statement's work; 57014 when the request is cancelled already.
   *
   * @param timeoutMillis 0 for the session's statement_timeout
   */
  Cancellation newCancellation(long timeoutMillis) {
    long limit = timeoutMillis > 0 ? timeoutMillis : settings.statementTimeoutMillis();
    return requestCancel.of(Cancellation.after(limit));
  }
}
