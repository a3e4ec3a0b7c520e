package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code MERGE INTO table [AS alias] USING source ON condition WHEN ... [RETURNING ...]}. */
public final class MergeStatement extends SyntaxNode {

  /**
   * The clauses.
   *
   * @param source a table reference, perhaps with an alias
   * @param actions {@link MergeAction}s, the first that fits a row is done
   * @param returning expressions, with AS where they are named, or null
   */
  public record Clauses(
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      SqlNode source,
      SqlNode condition,
      SqlNodeList actions,
      @Nullable SqlNodeList returning)
      implements NodePart {}

  /** The clauses. */
  public final Clauses clauses;

  /** Creates a statement. */
  public MergeStatement(SqlParserPos position, Clauses clauses) {
    super(position, "MERGE");
    this.clauses = clauses;
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.MERGE;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("MERGE INTO");
    Texts.write(writer, clauses.table());
    Texts.clause(writer, "AS", clauses.alias());
    Texts.clause(writer, "USING", clauses.source());
    Texts.clause(writer, "ON", clauses.condition());
    for (SqlNode action : clauses.actions()) {
      Texts.write(writer, action);
    }
    Returning.write(writer, clauses.returning());
  }
}
