package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code RELEASE [SAVEPOINT] name}. */
public final class ReleaseSavepoint extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public ReleaseSavepoint(SqlParserPos position, SqlIdentifier name) {
    super(position, "RELEASE SAVEPOINT");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
