package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP ROLE [IF EXISTS] name, ...}; USER means the same. */
public final class DropRole extends Statement {
  /** The roles. */
  public final SqlNodeList names;

  /** Whether an absent role is no error. */
  public final boolean ifExists;

  /** Creates the node. */
  public DropRole(SqlParserPos position, SqlNodeList names, boolean ifExists) {
    super(position, "DROP ROLE");
    this.names = names;
    this.ifExists = ifExists;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.commaList(writer, names);
  }
}
