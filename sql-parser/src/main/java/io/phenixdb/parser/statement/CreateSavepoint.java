package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SAVEPOINT name}. */
public final class CreateSavepoint extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public CreateSavepoint(SqlParserPos position, SqlIdentifier name) {
    super(position, "SAVEPOINT");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
