package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.storage.catalog.QualifiedName;

/**
 * A row of {@code sys.advice}: a statement that is worth running.
 *
 * @param unit of the saving: {@code ms} or {@code bytes}
 * @param automatic whether {@code auto_tune} would try it
 */
public record Advice(
    String statement,
    String reason,
    double expectedSaving,
    String unit,
    QualifiedName table,
    boolean automatic) {

  static Advice ofTime(
      String statement, String reason, double savedNanos, QualifiedName table, boolean automatic) {
    return new Advice(statement, reason, savedNanos / 1e6, "ms", table, automatic);
  }
}
