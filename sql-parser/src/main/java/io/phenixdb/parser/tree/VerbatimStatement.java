package io.phenixdb.parser.tree;

import java.util.List;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A statement without child nodes, which is printed and compared as it was written. */
public abstract class VerbatimStatement extends Statement {
  private final String text;

  /** Creates a statement from its first words and its whole text. */
  protected VerbatimStatement(SqlParserPos position, String title, String text) {
    super(position, title);
    this.text = text;
  }

  @Override
  protected final List<Object> attributes() {
    return List.of(text);
  }

  @Override
  protected final void write(SqlWriter writer) {
    writer.literal(text);
  }
}
