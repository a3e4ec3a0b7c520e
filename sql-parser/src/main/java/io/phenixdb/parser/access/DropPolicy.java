package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP POLICY [IF EXISTS] name ON table}. */
public final class DropPolicy extends Statement {
  private final SqlIdentifier name;
  private final SqlIdentifier table;
  private final boolean ifExists;

  /** Creates the node. */
  public DropPolicy(
      SqlParserPos position, SqlIdentifier name, SqlIdentifier table, boolean ifExists) {
    super(position);
    this.name = name;
    this.table = table;
    this.ifExists = ifExists;
  }

  /** Returns the policy's simple name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns the table's name. */
  public SqlIdentifier table() {
    return table;
  }

  /** Returns whether an absent policy is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  @Override
  public String title() {
    return "DROP POLICY";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
    Texts.clause(writer, "ON", table);
  }
}
