package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code REVOKE TOKEN name}. */
public final class RevokeToken extends Statement {
  /** The name of the token. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public RevokeToken(SqlParserPos position, SqlIdentifier name) {
    super(position, "REVOKE TOKEN");
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
