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
  private final SqlIdentifier remoteSchema;
  private final boolean except;
  private final SqlNodeList tables;
  private final SqlIdentifier server;
  private final SqlIdentifier localSchema;

  /** Creates the node. */
  public ImportForeignSchema(
      SqlParserPos position,
      SqlIdentifier remoteSchema,
      boolean except,
      SqlNodeList tables,
      SqlIdentifier server,
      SqlIdentifier localSchema) {
    super(position);
    this.remoteSchema = remoteSchema;
    this.except = except;
    this.tables = tables;
    this.server = server;
    this.localSchema = localSchema;
  }

  /** Returns the schema of the source. */
  public SqlIdentifier remoteSchema() {
    return remoteSchema;
  }

  /** Returns whether the listed tables are those to leave out. */
  public boolean except() {
    return except;
  }

  /** Returns the listed tables; empty for all. */
  public SqlNodeList tables() {
    return tables;
  }

  /** Returns the name of the server. */
  public SqlIdentifier server() {
    return server;
  }

  /** Returns the schema that gets the foreign tables. */
  public SqlIdentifier localSchema() {
    return localSchema;
  }

  @Override
  public String title() {
    return "IMPORT FOREIGN SCHEMA";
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
