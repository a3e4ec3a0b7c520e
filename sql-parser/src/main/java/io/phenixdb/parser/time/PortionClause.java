package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code FOR PORTION OF period FROM a TO b}: the time for which a statement changes rows. */
public final class PortionClause extends SyntaxNode {

  /** The name of the period. */
  public final SqlIdentifier period;

  /** The first moment of the portion. */
  public final SqlNode from;

  /** The first moment behind the portion. */
  public final SqlNode to;

  /** Creates a clause. */
  public PortionClause(SqlParserPos position, SqlIdentifier period, SqlNode from, SqlNode to) {
    super(position, "FOR PORTION OF");
    this.period = period;
    this.from = from;
    this.to = to;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, period);
    Texts.clause(writer, "FROM", from);
    Texts.clause(writer, "TO", to);
  }
}
