package io.phenixdb.sqltests.plain;

/** Random tables and statements for one feature. */
@FunctionalInterface
interface Scenario {
  /** Runs the statements, until an answer is wrong. */
  void run(Trial trial);
}
