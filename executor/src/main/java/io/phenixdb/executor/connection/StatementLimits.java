package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.spill.SpillFiles;

/** The memory, threads and time that the statements of a session get. Confined to the session. */
final class StatementLimits {

  private final SessionServices services;
  private final SessionSettings settings;
  private final RequestCancel requestCancel;

  StatementLimits(SessionServices services, SessionSettings settings, RequestCancel requestCancel) {
    this.services = services;
    this.settings = settings;
    this.requestCancel = requestCancel;
  }

  /** What the next statement may use; the caller closes it. */
  StatementResources newResources(Cancellation cancellation) {
    long memoryBytes = services.memory().targetBytes();
    int threads = settings.parallelism(services.workers().threads());
    if (memoryBytes < services.memory().limitBytes() / 2) {
      // The batches that each thread has in flight are in no account.
      threads = Math.clamp(2 * threads * memoryBytes / services.memory().limitBytes(), 1, threads);
    }
    return new StatementResources(
        services.memory().forStatement(cancellation),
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
