package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP [COLUMN] [IF EXISTS] name [CASCADE]}. */
public final class DropColumn extends SyntaxNode {

  private final SqlIdentifier column;
  private final boolean ifExists;
  private final boolean cascade;

  /** Creates the node. */
  public DropColumn(
      SqlParserPos position, SqlIdentifier column, boolean ifExists, boolean cascade) {
    super(position);
    this.column = column;
    this.ifExists = ifExists;
    this.cascade = cascade;
  }

  /** Returns the simple name. */
  public SqlIdentifier column() {
    return column;
  }

  /** Returns whether an absent column is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  /** Returns whether what depends on the column goes too. */
  public boolean cascade() {
    return cascade;
  }

  @Override
  public String title() {
    return "DROP COLUMN";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, column);
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}
