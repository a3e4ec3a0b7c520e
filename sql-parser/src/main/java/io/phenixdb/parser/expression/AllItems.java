package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.SyntaxNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALL} in {@code GROUP BY ALL} and {@code ORDER BY ALL}: it stands for items of the select
 * list.
 */
public final class AllItems extends SyntaxNode {

  /** Creates the node. */
  public AllItems(SqlParserPos position) {
    super(position, "ALL");
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
  }
}
