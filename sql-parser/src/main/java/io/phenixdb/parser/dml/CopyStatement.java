package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code COPY {table [(columns)] | (query)} {FROM | TO} {file | STDIN | STDOUT} [WITH (options)]
 * [WHERE condition]}. The rows of STDIN follow the statement in the same text, those of STDOUT are
 * its result.
 */
public final class CopyStatement extends Statement {

  /** The table name, or the query of COPY (query) TO. */
  public final SqlNode source;

  /** Simple names, or null for all. */
  public final @Nullable SqlNodeList columns;

  /** Whether rows are read from the file; else they are written to it. */
  public final boolean from;

  /** A string literal, a parameter, or null for STDIN and STDOUT. */
  public final @Nullable SqlNode file;

  /** Returns {@link io.phenixdb.parser.tree.OptionEntry}s, perhaps none. */
  public final SqlNodeList options;

  /** The condition of WHERE, or null. */
  public final @Nullable SqlNode condition;

  /** The rows of STDIN as text, or null when none follow. */
  public final @Nullable String data;

  /** Creates the node, without data. */
  public CopyStatement(
      SqlParserPos position,
      SqlNode source,
      @Nullable SqlNodeList columns,
      boolean from,
      @Nullable SqlNode file,
      SqlNodeList options) {
    this(position, source, columns, from, file, options, null, null);
  }

  private CopyStatement(
      SqlParserPos position,
      SqlNode source,
      @Nullable SqlNodeList columns,
      boolean from,
      @Nullable SqlNode file,
      SqlNodeList options,
      @Nullable SqlNode condition,
      @Nullable String data) {
    super(position, "COPY");
    this.condition = condition;
    this.source = source;
    this.columns = columns;
    this.from = from;
    this.file = file;
    this.options = options;
    this.data = data;
  }

  /** The same statement with the rows that follow it. */
  public CopyStatement withData(String rows) {
    return new CopyStatement(
        getParserPosition(), source, columns, from, file, options, condition, rows);
  }

  /** The same statement with the condition that rows must satisfy to be loaded, or with none. */
  public CopyStatement withCondition(@Nullable SqlNode where) {
    return new CopyStatement(
        getParserPosition(), source, columns, from, file, options, where, data);
  }

  /** Returns whether the rows come from a query. */
  public boolean isQuery() {
    return !(source instanceof SqlIdentifier);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    if (isQuery()) {
      Texts.enclosedQuery(writer, source);
    } else {
      Texts.write(writer, source);
    }
    Texts.listClause(writer, "", columns);
    if (file == null) {
      writer.keyword(from ? "FROM STDIN" : "TO STDOUT");
    } else {
      Texts.clause(writer, from ? "FROM" : "TO", file);
    }
    Texts.listClause(writer, "WITH", options.isEmpty() ? null : options);
    if (condition != null) {
      Texts.clause(writer, "WHERE", condition);
    }
  }
}
