package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET (name = value, ...)} and {@code RESET (name, ...)} of a view. */
public final class SetViewOptions extends SyntaxNode {
  private final boolean reset;
  private final SqlNodeList options;

  /** Creates the node. */
  public SetViewOptions(SqlParserPos position, boolean reset, SqlNodeList options) {
    super(position);
    this.reset = reset;
    this.options = options;
  }

  /** Returns whether the options get their defaults. */
  public boolean reset() {
    return reset;
  }

  /** Returns the options, each an {@link io.phenixdb.parser.tree.OptionEntry}. */
  public SqlNodeList options() {
    return options;
  }

  @Override
  public String title() {
    return reset ? "RESET" : "SET";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.parenthesized(writer, options);
  }
}
