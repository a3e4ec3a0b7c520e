package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET (name = value, ...)} and {@code RESET (name, ...)} of a view. */
public final class SetViewOptions extends SyntaxNode {
  /** Whether the options get their defaults. */
  public final boolean reset;

  /** The options, each an {@link io.phenixdb.parser.tree.OptionEntry}. */
  public final SqlNodeList options;

  /** Creates the node. */
  public SetViewOptions(SqlParserPos position, boolean reset, SqlNodeList options) {
    super(position, reset ? "RESET" : "SET");
    this.reset = reset;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.parenthesized(writer, options);
  }
}
