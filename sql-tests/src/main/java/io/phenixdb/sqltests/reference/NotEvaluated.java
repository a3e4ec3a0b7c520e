package io.phenixdb.sqltests.reference;

/** The reference has no answer for a statement. The message is the reason. */
final class NotEvaluated extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotEvaluated(String reason) {
    super(reason, null, false, false);
  }
}
