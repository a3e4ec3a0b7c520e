package io.phenixdb.jdbc.rollout;

import java.util.List;
import java.util.Map;

/**
 * The settings and the report of a gradual rollout. Thread-safe.
 *
 * <p>It is registered as {@code io.phenixdb:type=Rollout,name=NAME}, and {@code
 * connection.unwrap(RolloutMXBean.class)} returns it. A change applies to all connections of the
 * rollout in this JVM, from their next transaction on. Setters throw {@link
 * IllegalArgumentException} for an invalid value.
 */
public interface RolloutMXBean {
  /** The percentage of reads that the new database answers, from 0 to 100. */
  double getReadPercent();

  /** Sets the percentage of reads that the new database answers. */
  void setReadPercent(double percent);

  /** The percentage of the old database's reads that are repeated on the new one and compared. */
  double getShadowPercent();

  /** Sets the percentage of reads that are shadowed. */
  void setShadowPercent(double percent);

  /** Where writes go: {@code old}, {@code both} or {@code new}. */
  String getWrites();

  /** Sets where writes go. With {@code new}, every statement runs on the new database alone. */
  void setWrites(String writes);

  /** Whether the new database missed a write. The old one then answers all reads. */
  boolean isDiverged();

  /** Declares that the databases are equal again, so that the new one answers reads. */
  void resume();

  /** The counters by name, such as {@code newReads} and {@code shadowMismatches}. */
  Map<String, Long> getCounters();

  /** The latest 100 differences and errors, oldest first. */
  List<Difference> getDifferences();

  /** The results of shadowing for the 500 statements that were shadowed most recently. */
  List<ShadowedStatement> getStatements();

  /** Empties the counters, the differences and the statements. */
  void clearReport();

  /**
   * Something that the new database did differently.
   *
   * @param time an ISO 8601 instant
   * @param kind {@code result}, {@code error}, {@code write} or {@code connection}
   * @param sql the statement, with {@code ?} in place of each literal
   * @param detail what differs
   */
  record Difference(String time, String kind, String sql, String detail) {}

  /**
   * The comparisons of one statement. A latency covers the execution and the fetching of all rows.
   *
   * @param sql the statement, with {@code ?} in place of each literal
   */
  record ShadowedStatement(
      String sql,
      long comparisons,
      long mismatches,
      double oldMeanMillis,
      double newMeanMillis,
      double oldMaxMillis,
      double newMaxMillis) {}
}
