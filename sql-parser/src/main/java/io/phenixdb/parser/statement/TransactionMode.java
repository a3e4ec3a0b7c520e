package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.jspecify.annotations.Nullable;

/**
 * The transaction modes in a statement; null keeps the session's setting.
 *
 * @param readOnly true for READ ONLY, false for READ WRITE
 * @param deferrable whether DEFERRABLE was written
 */
public record TransactionMode(
    @Nullable Isolation isolation, @Nullable Boolean readOnly, boolean deferrable) {

  /** Nothing said. */
  public static final TransactionMode UNSPECIFIED = new TransactionMode(null, null, false);

  /** The isolation levels of the SQL standard, and SNAPSHOT. */
  public enum Isolation {
    /** May see what is not committed. */
    READ_UNCOMMITTED,
    /** Sees what is committed before each statement. */
    READ_COMMITTED,
    /** Rows once read do not change. */
    REPEATABLE_READ,
    /** Sees what was committed when the transaction began. */
    SNAPSHOT,
    /** As if transactions ran one after the other. */
    SERIALIZABLE
  }

  /** Returns this mode with an isolation level. */
  public TransactionMode withIsolation(Isolation level) {
    return new TransactionMode(level, readOnly, deferrable);
  }

  /** Returns this mode with an access mode. */
  public TransactionMode withReadOnly(boolean value) {
    return new TransactionMode(isolation, value, deferrable);
  }

  /** Returns this mode with or without DEFERRABLE. */
  public TransactionMode withDeferrable(boolean value) {
    return new TransactionMode(isolation, readOnly, value);
  }

  void write(SqlWriter writer) {
    if (isolation != null) {
      writer.keyword("ISOLATION LEVEL " + isolation.name().replace('_', ' '));
      if (readOnly != null) {
        writer.print(",");
        writer.setNeedWhitespace(true);
      }
    }
    if (readOnly != null) {
      writer.keyword(readOnly ? "READ ONLY" : "READ WRITE");
    }
    Texts.wordsIf(deferrable, writer, "DEFERRABLE");
  }
}
