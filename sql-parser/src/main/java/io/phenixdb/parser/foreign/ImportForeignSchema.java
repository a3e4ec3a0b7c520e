package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code IMPORT FOREIGN SCHEMA remote [LIMIT TO | EXCEPT (table, ...)] FROM SERVER server INTO
 * local}.
 */
public final class ImportForeignSchema extends Statement {
  /** The schema of the source. */
  public final SqlIdentifier remoteSchema;

  /** Whether the listed tables are those to leave out. */
  public final boolean except;

  /** The listed tables; empty for all. */
  public final SqlNodeList tables;

  /** The name of the server. */
  public final SqlIdentifier server;

  /** The schema that gets the foreign tables. */
  public final SqlIdentifier localSchema;

  /** Creates the node. */
  public ImportForeignSchema(
      SqlParserPos position,
      SqlIdentifier remoteSchema,
      boolean except,
      SqlNodeList tables,
      SqlIdentifier server,
      SqlIdentifier localSchema) {
    super(position, "IMPORT FOREIGN SCHEMA");
    this.remoteSchema = remoteSchema;
    this.except = except;
    this.tables = tables;
    this.server = server;
    this.localSchema = localSchema;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, remoteSchema);
    Texts.listClause(writer, except ? "EXCEPT" : "LIMIT TO", tables.isEmpty() ? null : tables);
    Texts.clause(writer, "FROM SERVER", server);
    Texts.clause(writer, "INTO", localSchema);
  }
}
