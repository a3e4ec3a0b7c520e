package io.phenixdb.benchmarks.features;

import java.util.Locale;

/** The groups of features, each with its peer and its goal. */
enum Group {
  FUNCTIONS("PostgreSQL", 3, 1),
  QUERIES("PostgreSQL", 3, 3),
  CHANGES("PostgreSQL", 3, 3),
  ROUTINES("PostgreSQL", 3, 3),
  DDL("PostgreSQL", 3, 2),
  CATALOG("PostgreSQL", 3, 2),
  SESSION("PostgreSQL", 3, 1),
  ADMINISTRATION("PostgreSQL", 3, 2),
  PORT("PostgreSQL", 3, 5),
  THIN("PostgreSQL", 1.5, 5),
  EMBEDDED("H2", 2, 5),
  PARQUET("DuckDB", 2, 20),
  HTTP("", Double.NaN, 5),
  FLIGHT("", Double.NaN, 5),
  CONSOLE("", Double.NaN, 5);

  /** The name of the peer; empty if there is none. */
  final String peer;

  /** The goal: at most this multiple of the peer's time. */
  final double maxRatio;

  /** A feature gets this multiple of the time that a function gets. */
  final int timeShare;

  Group(String peer, double maxRatio, int timeShare) {
    this.peer = peer;
    this.maxRatio = maxRatio;
    this.timeShare = timeShare;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
