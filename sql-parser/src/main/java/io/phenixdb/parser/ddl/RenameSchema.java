package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER SCHEMA name RENAME TO name}. */
public final class RenameSchema extends Statement {
  private final SqlIdentifier name;
  private final SqlIdentifier newName;

  /** Creates the node. */
  public RenameSchema(SqlParserPos position, SqlIdentifier name, SqlIdentifier newName) {
    super(position);
    this.name = name;
    this.newName = newName;
  }

  /** Returns the name that the schema has. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns the name that it gets. */
  public SqlIdentifier newName() {
    return newName;
  }

  @Override
  public String title() {
    return "ALTER SCHEMA";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.clause(writer, "RENAME TO", newName);
  }
}
