package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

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
  protected List<@Nullable SqlNode> children() {
    return List.of(options);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new SetViewOptions(position, reset, children.list(0));
  }

  @Override
  protected List<Object> attributes() {
    return List.of(reset);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.parenthesized(writer, options);
  }
}
