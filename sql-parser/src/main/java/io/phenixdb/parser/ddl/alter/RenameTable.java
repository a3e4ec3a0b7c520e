package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code RENAME TO name}. */
public final class RenameTable extends SyntaxNode {

  /** The new simple name. */
  public final SqlIdentifier newName;

  /** Creates the node. */
  public RenameTable(SqlParserPos position, SqlIdentifier newName) {
    super(position, "RENAME TO");
    this.newName = newName;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), newName);
  }
}
