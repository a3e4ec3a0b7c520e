package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SHOW name}: one parameter. */
public final class ShowParameter extends Statement {

  /** The parameter. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public ShowParameter(SqlParserPos position, SqlIdentifier name) {
    super(position, "SHOW");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
