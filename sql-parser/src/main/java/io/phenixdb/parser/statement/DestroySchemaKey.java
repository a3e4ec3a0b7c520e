package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA name}. */
public final class DestroySchemaKey extends Statement {
  /** The name of the dropped schema. */
  public final SqlIdentifier schema;

  /** Creates the node. */
  public DestroySchemaKey(SqlParserPos position, SqlIdentifier schema) {
    super(position, "ALTER DATABASE");
    this.schema = schema;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA", schema);
  }
}
