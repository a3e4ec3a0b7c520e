package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADD PERIOD FOR name (start, end)}. */
public final class AddPeriod extends SyntaxNode {
  /** The period. */
  public final PeriodDefinition period;

  /** Creates the node. */
  public AddPeriod(SqlParserPos position, PeriodDefinition period) {
    super(position, "ADD PERIOD");
    this.period = period;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ADD", period);
  }
}
