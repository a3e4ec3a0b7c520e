package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ALL} in {@code GROUP BY ALL} and {@code ORDER BY ALL}: it stands for items of the select
 * list.
 */
public final class AllItems extends SyntaxNode {

  /** Creates the node. */
  public AllItems(SqlParserPos position) {
    super(position);
  }

  @Override
  public String title() {
    return "ALL";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of();
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return this;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
  }
}
