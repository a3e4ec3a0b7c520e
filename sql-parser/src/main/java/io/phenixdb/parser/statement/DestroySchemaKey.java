package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA name}. */
public final class DestroySchemaKey extends Statement {
  private final SqlIdentifier schema;

  /** Creates the node. */
  public DestroySchemaKey(SqlParserPos position, SqlIdentifier schema) {
    super(position);
    this.schema = schema;
  }

  /** Returns the name of the dropped schema. */
  public SqlIdentifier schema() {
    return schema;
  }

  @Override
  public String title() {
    return "ALTER DATABASE";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA", schema);
  }
}
