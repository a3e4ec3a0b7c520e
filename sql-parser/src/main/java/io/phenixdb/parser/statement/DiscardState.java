package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DISCARD {ALL | PLANS | SEQUENCES | TEMPORARY}}: the session forgets what it holds. */
public final class DiscardState extends Statement {
  /** What is forgotten. */
  public final Part part;

  /** What is forgotten. */
  public enum Part {
    /** Everything: the session is as it was when it began. */
    ALL,
    /** Cached plans. */
    PLANS,
    /** What {@code currval} and {@code lastval} give. */
    SEQUENCES,
    /** Temporary tables. */
    TEMPORARY
  }

  /** Creates the node. */
  public DiscardState(SqlParserPos position, Part part) {
    super(position, "DISCARD");
    this.part = part;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title() + " " + part);
  }
}
