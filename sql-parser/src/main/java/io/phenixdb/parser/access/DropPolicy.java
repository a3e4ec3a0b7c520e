package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP POLICY [IF EXISTS] name ON table}. */
public final class DropPolicy extends Statement {
  /** The policy's simple name. */
  public final SqlIdentifier name;

  /** The table's name. */
  public final SqlIdentifier table;

  /** Whether an absent policy is no error. */
  public final boolean ifExists;

  /** Creates the node. */
  public DropPolicy(
      SqlParserPos position, SqlIdentifier name, SqlIdentifier table, boolean ifExists) {
    super(position, "DROP POLICY");
    this.name = name;
    this.table = table;
    this.ifExists = ifExists;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
    Texts.clause(writer, "ON", table);
  }
}
