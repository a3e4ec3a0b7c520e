package io.phenixdb.sqltests.plain;

/** Random tables and statements for one feature. */
@FunctionalInterface
interface Scenario {
  /** Runs the statements; {@link Trial.Finding} for the first wrong answer. */
  void run(Trial trial);
}
