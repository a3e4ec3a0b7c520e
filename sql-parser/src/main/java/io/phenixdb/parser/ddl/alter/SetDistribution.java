package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.DistributionClause;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET DISTRIBUTED ...} of ALTER TABLE. */
public final class SetDistribution extends SyntaxNode {
  /** The new clause of the table. */
  public final DistributionClause clause;

  /** Creates the node. */
  public SetDistribution(SqlParserPos position, DistributionClause clause) {
    super(position, "SET DISTRIBUTED");
    this.clause = clause;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "SET", clause);
  }
}
