package io.phenixdb.sqltests.generator;

/**
 * A value that expressions can read.
 *
 * @param link the key that its values come from, or empty
 */
record Column(Sql sql, Type type, String link, Role role) {
  /** What kind of value it is. */
  enum Role {
    PLAIN,
    /** A unique column of its table. */
    KEY,
    /** An aggregate, a window function or another expression. Subqueries must not read it. */
    COMPUTED,
    /** An expression that fails for the rows that a policy hides. */
    SECRET,
    /** The condition of a partial index. */
    PREDICATE,
    /** A distance, whose smallest values an index can find. */
    DISTANCE,
    /** A score or a similarity, whose largest values an index can find. */
    SCORE,
    /** A condition that full-text indexes answer. */
    MATCH
  }

  static Column computed(Sql sql, Type type) {
    return new Column(sql, type, "", Role.COMPUTED);
  }

  boolean isName() {
    return role == Role.PLAIN || role == Role.KEY;
  }

  boolean isRank() {
    return role == Role.DISTANCE || role == Role.SCORE;
  }
}
