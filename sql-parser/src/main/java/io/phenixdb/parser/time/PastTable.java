package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code table FOR SYSTEM_TIME ...}: the versions of a table's rows that were current once. */
public final class PastTable extends SyntaxNode {

  /** Which versions are meant. */
  public enum Range {
    /** Those that were current at a moment. */
    AS_OF("AS OF", ""),
    /** Those that were current at any time from a moment to just before another one. */
    FROM_TO("FROM", "TO"),
    /** Those that were current at any time from a moment to another one. */
    BETWEEN("BETWEEN", "AND"),
    /** All. */
    ALL("ALL", "");

    private final String before;
    private final String amid;

    Range(String before, String amid) {
      this.before = before;
      this.amid = amid;
    }
  }

  /** The name of the table. */
  public final SqlIdentifier table;

  /** Which versions are meant. */
  public final Range range;

  /** The moment, or the first of two; null for ALL. */
  public final @Nullable SqlNode first;

  /** The second moment, or null. */
  public final @Nullable SqlNode last;

  /**
   * Creates a reference.
   *
   * @param first the moment, or the first of two; null for ALL
   * @param last the second moment, where the range has one
   */
  public PastTable(
      SqlParserPos position,
      SqlIdentifier table,
      Range range,
      @Nullable SqlNode first,
      @Nullable SqlNode last) {
    super(position, "FOR SYSTEM_TIME");
    this.table = table;
    this.range = range;
    this.first = first;
    this.last = last;
  }

  /** Returns the same range of another table. */
  public PastTable of(SqlIdentifier other) {
    return new PastTable(getParserPosition(), other, range, first, last);
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, table);
    writeClause(writer);
  }

  /** Writes what stands behind the table. */
  void writeClause(SqlWriter writer) {
    writer.keyword(title());
    writer.keyword(range.before);
    Texts.clause(writer, "", first);
    Texts.clause(writer, range.amid, last);
  }
}
