package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP ROLE [IF EXISTS] name, ...}; USER means the same. */
public final class DropRole extends Statement {
  private final SqlNodeList names;
  private final boolean ifExists;

  /** Creates the node. */
  public DropRole(SqlParserPos position, SqlNodeList names, boolean ifExists) {
    super(position);
    this.names = names;
    this.ifExists = ifExists;
  }

  /** Returns the roles. */
  public SqlNodeList names() {
    return names;
  }

  /** Returns whether an absent role is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  @Override
  public String title() {
    return "DROP ROLE";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.commaList(writer, names);
  }
}
