package io.phenixdb.jdbc.rollout;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What routing needs to know about a statement.
 *
 * @param boundary how the statement leaves the transaction
 * @param ordered whether a read has an outermost ORDER BY
 * @param setting the name of the setting that it changes, or null if the name is unknown
 * @param pins whether it may leave session state that cannot be replayed, such as a temporary table
 * @param redacted its text without literals, for the report
 */
record SqlTraits(
    Kind kind,
    Boundary boundary,
    boolean ordered,
    @Nullable String setting,
    boolean pins,
    HiddenCommit hiddenCommit,
    String redacted) {

  /** What a statement does. A later constant restricts routing more than an earlier one. */
  enum Kind {
    /** Either database can answer it. */
    READ,
    /** A read whose result changes between executions, so that a comparison says nothing. */
    VOLATILE_READ,
    /** It takes locks or reads the state of the session, and changes no data. */
    PRIMARY_ONLY,
    /** It changes a setting of the session. */
    SETTING,
    /** A query that calls an unknown function, which may write. */
    UNKNOWN_CALL,
    /** It changes data, or nothing shows that it does not. */
    WRITE,
    /** A COMMIT or ROLLBACK by itself. */
    TRANSACTION_END;

    boolean isRead() {
      return this == READ || this == VOLATILE_READ;
    }

    Kind max(Kind other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /** Transaction control in SQL. */
  enum Boundary {
    NONE,
    BEGIN,
    COMMIT,
    ROLLBACK,
    COMMIT_AND_CHAIN,
    ROLLBACK_AND_CHAIN;

    boolean ends() {
      return this != NONE && this != BEGIN;
    }

    boolean commits() {
      return this == COMMIT || this == COMMIT_AND_CHAIN;
    }

    /** Whether a transaction is open afterwards. */
    boolean begins() {
      return this == BEGIN || this == COMMIT_AND_CHAIN || this == ROLLBACK_AND_CHAIN;
    }
  }

  /** Whether a statement other than a single COMMIT commits the open transaction. */
  enum HiddenCommit {
    NEVER,
    /** It does in MySQL, and may in other databases whose DDL is not transactional. */
    AS_DDL,
    /** It may in such databases, as the call of a procedure does. */
    POSSIBLY,
    /** It is a script that contains a COMMIT. */
    IN_SCRIPT
  }

  /** A write that is known by its name alone, such as a method of the connection. */
  static SqlTraits write(String name) {
    return new SqlTraits(Kind.WRITE, Boundary.NONE, false, null, false, HiddenCommit.NEVER, name);
  }

  /** The traits of this statement followed by another, in a script or a batch. */
  SqlTraits then(SqlTraits next) {
    return new SqlTraits(
        kind.max(next.kind).compareTo(Kind.PRIMARY_ONLY) <= 0 ? Kind.PRIMARY_ONLY : Kind.WRITE,
        next.boundary == Boundary.NONE ? boundary : next.boundary,
        false,
        null,
        pins || next.pins || kind == Kind.SETTING || next.kind == Kind.SETTING,
        hiddenCommitWith(next),
        next.mayHavePassword() ? next.redacted : redacted);
  }

  private HiddenCommit hiddenCommitWith(SqlTraits next) {
    Set<HiddenCommit> both = EnumSet.of(hiddenCommit, next.hiddenCommit);
    if (boundary.commits() || next.boundary.commits() || both.contains(HiddenCommit.IN_SCRIPT)) {
      return HiddenCommit.IN_SCRIPT;
    }
    return both.equals(EnumSet.of(HiddenCommit.NEVER)) ? HiddenCommit.NEVER : HiddenCommit.POSSIBLY;
  }

  /** Whether databases agree on its update count, which they do not for DDL and calls. */
  boolean countsRows() {
    return List.of("INSERT", "UPDATE", "DELETE", "MERGE", "WITH").stream()
        .anyMatch(verb -> redacted.regionMatches(true, 0, verb, 0, verb.length()));
  }

  /** Whether a database's message about this statement might quote a password. */
  boolean mayHavePassword() {
    String text = redacted.toUpperCase(Locale.ROOT);
    return text.contains("PASSWORD") || text.contains("IDENTIFIED");
  }
}
