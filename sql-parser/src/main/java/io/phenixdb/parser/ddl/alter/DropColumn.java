package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP [COLUMN] [IF EXISTS] name [CASCADE]}. */
public final class DropColumn extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier column;

  /** Whether an absent column is no error. */
  public final boolean ifExists;

  /** Whether what depends on the column goes too. */
  public final boolean cascade;

  /** Creates the node. */
  public DropColumn(
      SqlParserPos position, SqlIdentifier column, boolean ifExists, boolean cascade) {
    super(position, "DROP COLUMN");
    this.column = column;
    this.ifExists = ifExists;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, column);
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}
