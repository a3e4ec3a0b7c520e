package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET SCHEMA name}, {@code USE name}. */
public final class UseSchema extends Statement {

  /** The simple name. */
  public final SqlIdentifier schema;

  /** Creates the node. */
  public UseSchema(SqlParserPos position, SqlIdentifier schema) {
    super(position, "SET SCHEMA");
    this.schema = schema;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), schema);
  }
}
