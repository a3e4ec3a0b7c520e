package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code TIERING ON (column) (HOT, WARM AFTER INTERVAL '7' DAY, ..., DELETE AFTER ...)} of a table:
 * where rows live by the age that a column gives.
 */
public final class TieringClause extends SyntaxNode {

  /** The column of type date or timestamp whose age decides. */
  public final SqlIdentifier column;

  private final SqlNodeList steps;

  /** Creates a clause of at least one {@link TierStep}. */
  public TieringClause(SqlParserPos position, SqlIdentifier column, SqlNodeList steps) {
    super(position, "TIERING");
    this.column = column;
    this.steps = steps;
  }

  /** Returns the steps in the order of the text. */
  public List<TierStep> steps() {
    return steps.stream().map(TierStep.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("TIERING ON");
    Texts.enclosed(writer, column);
    Texts.parenthesized(writer, steps);
  }
}
