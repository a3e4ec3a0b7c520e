package io.phenixdb.sqltests.equivalence;

/** The ways in which a client reaches a database. */
enum Port {
  EMBEDDED,
  REMOTE,
  POSTGRESQL
}
