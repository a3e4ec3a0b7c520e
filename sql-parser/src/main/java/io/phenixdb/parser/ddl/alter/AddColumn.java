package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADD [COLUMN] [IF NOT EXISTS] definition}. */
public final class AddColumn extends SyntaxNode {

  /** The new column. */
  public final ColumnDefinition column;

  /** Whether an existing column is no error. */
  public final boolean ifNotExists;

  /** Creates the node. */
  public AddColumn(SqlParserPos position, ColumnDefinition column, boolean ifNotExists) {
    super(position, "ADD COLUMN");
    this.column = column;
    this.ifNotExists = ifNotExists;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, column);
  }
}
