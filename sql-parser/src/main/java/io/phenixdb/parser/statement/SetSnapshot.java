package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET TRANSACTION SNAPSHOT 'identifier'}. */
public final class SetSnapshot extends Statement {
  /** The identifier of the exported snapshot. */
  public final String id;

  /** Creates the node. */
  public SetSnapshot(SqlParserPos position, String id) {
    super(position, "SET TRANSACTION SNAPSHOT");
    this.id = id;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    SqlLiteral.createCharString(id, getParserPosition()).unparse(writer, 0, 0);
  }
}
