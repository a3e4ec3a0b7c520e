package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code REVOKE TOKEN name}. */
public final class RevokeToken extends Statement {
  private final SqlIdentifier name;

  /** Creates the node. */
  public RevokeToken(SqlParserPos position, SqlIdentifier name) {
    super(position);
    this.name = name;
  }

  /** Returns the name of the token. */
  public SqlIdentifier name() {
    return name;
  }

  @Override
  public String title() {
    return "REVOKE TOKEN";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
  }
}
