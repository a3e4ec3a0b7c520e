package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ON CONFLICT [(columns) [WHERE condition] | ON CONSTRAINT name] {DO NOTHING | DO UPDATE SET
 * column = value, ... [WHERE condition]}}. In values and condition {@code excluded.column} is the
 * row that was to be inserted.
 */
public final class ConflictClause extends SyntaxNode {

  /** The columns and expressions of the key that conflicts, or null. */
  public final @Nullable SqlNodeList columns;

  /** The condition of the partial index that conflicts, or null. */
  public final @Nullable SqlNode indexCondition;

  /** The constraint that conflicts, or null. */
  public final @Nullable SqlIdentifier constraint;

  /** Returns {@link Assignment}s; none for DO NOTHING. */
  public final SqlNodeList assignments;

  /** Which conflicting rows are updated, or null for all. */
  public final @Nullable SqlNode where;

  /** Creates the node. */
  public ConflictClause(
      SqlParserPos position,
      @Nullable SqlNodeList columns,
      @Nullable SqlNode indexCondition,
      @Nullable SqlIdentifier constraint,
      SqlNodeList assignments,
      @Nullable SqlNode where) {
    super(position, "ON CONFLICT");
    this.columns = columns;
    this.indexCondition = indexCondition;
    this.constraint = constraint;
    this.assignments = assignments;
    this.where = where;
  }

  /** Returns whether a conflicting row is left as it is. */
  public boolean isDoNothing() {
    return assignments.isEmpty();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.listClause(writer, "", columns);
    Texts.clause(writer, "WHERE", indexCondition);
    Texts.clause(writer, "ON CONSTRAINT", constraint);
    if (assignments.isEmpty()) {
      writer.keyword("DO NOTHING");
    } else {
      writer.keyword("DO UPDATE SET");
      Texts.commaList(writer, assignments);
      Texts.clause(writer, "WHERE", where);
    }
  }
}
