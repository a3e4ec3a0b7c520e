package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER SCHEMA name RENAME TO name}. */
public final class RenameSchema extends Statement {
  /** The name that the schema has. */
  public final SqlIdentifier name;

  /** The name that it gets. */
  public final SqlIdentifier newName;

  /** Creates the node. */
  public RenameSchema(SqlParserPos position, SqlIdentifier name, SqlIdentifier newName) {
    super(position, "ALTER SCHEMA");
    this.name = name;
    this.newName = newName;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.clause(writer, "RENAME TO", newName);
  }
}
