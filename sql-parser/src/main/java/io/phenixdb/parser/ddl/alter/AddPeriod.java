package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADD PERIOD FOR name (start, end)}. */
public final class AddPeriod extends SyntaxNode {
  private final PeriodDefinition period;

  /** Creates the node. */
  public AddPeriod(SqlParserPos position, PeriodDefinition period) {
    super(position);
    this.period = period;
  }

  /** Returns the period. */
  public PeriodDefinition period() {
    return period;
  }

  @Override
  public String title() {
    return "ADD PERIOD";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ADD", period);
  }
}
