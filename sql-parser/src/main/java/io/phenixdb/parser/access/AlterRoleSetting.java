package io.phenixdb.parser.access;

import io.phenixdb.parser.statement.SetParameter;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER ROLE name [IN DATABASE name] {SET name = value | RESET name | RESET ALL}}. */
public final class AlterRoleSetting extends Statement {
  /** The role. */
  public final SqlIdentifier role;

  /** The database, or null for all. */
  public final @Nullable SqlIdentifier database;

  /** The change of one setting, or null for RESET ALL. */
  public final @Nullable SetParameter change;

  /** Creates the node. */
  public AlterRoleSetting(
      SqlParserPos position,
      SqlIdentifier role,
      @Nullable SqlIdentifier database,
      @Nullable SetParameter change) {
    super(position, "ALTER ROLE");
    this.role = role;
    this.database = database;
    this.change = change;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), role);
    Texts.clause(writer, "IN DATABASE", database);
    if (change == null) {
      writer.keyword("RESET ALL");
    } else {
      change.unparse(writer, 0, 0);
    }
  }
}
