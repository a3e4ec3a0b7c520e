package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code RENAME [COLUMN] name TO name}. */
public final class RenameColumn extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier column;

  /** The new simple name. */
  public final SqlIdentifier newName;

  /** Creates the node. */
  public RenameColumn(SqlParserPos position, SqlIdentifier column, SqlIdentifier newName) {
    super(position, "RENAME COLUMN");
    this.column = column;
    this.newName = newName;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    Texts.clause(writer, "TO", newName);
  }
}
