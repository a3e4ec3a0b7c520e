package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code RELEASE [SAVEPOINT] name}. */
public final class ReleaseSavepoint extends Statement {

  private final SqlIdentifier name;

  /** Creates the node. */
  public ReleaseSavepoint(SqlParserPos position, SqlIdentifier name) {
    super(position);
    this.name = name;
  }

  /** Returns the simple name. */
  public SqlIdentifier name() {
    return name;
  }

  @Override
  public String title() {
    return "RELEASE SAVEPOINT";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
