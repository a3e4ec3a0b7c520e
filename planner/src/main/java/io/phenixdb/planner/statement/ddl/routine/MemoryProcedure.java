package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * The built-in procedure {@code create_memory}, which defines the table and the functions of a
 * memory for assistants. The libraries and the MCP server only call those functions. Stateless.
 */
final class MemoryProcedure {
  /** Leaves room for the suffixes in a name of 63 bytes. */
  private static final String PLAIN_NAME = "[a-z_][a-z0-9_]{0,39}";

  private MemoryProcedure() {}

  /** The procedure for the memory of a name. */
  static FunctionDefinition of(SqlIdentifier written, DdlScope scope) {
    TableDefinition known = scope.context().find(written.names, scope.catalog()::table);
    QualifiedName name = known == null ? scope.names().created(written) : known.name();
    if (!name.name().matches(PLAIN_NAME) || name.schema().contains("$memory$")) {
      throw StatementErrors.at(
          written,
          SqlState.INVALID_NAME,
          "the name of a memory has up to 40 lower-case letters, digits and underscores");
    }
    if (known != null) {
      scope.requireOwner(known);
      if (known.columnOrdinal("body") < 0 || known.columnOrdinal("noted_by") < 0) {
        scope.requireFree(written, name);
      }
    }
    String schema = Identifiers.quoted(name.schema());
    return new BuiltInProcedure("create_memory")
        .parameter("table_name", "text", null)
        .parameter("dimensions", "integer", "384")
        .parameter("force_row_security", "boolean", "FALSE")
        .with("schema", schema)
        .with("schema_text", schema.replace("'", "''"))
        .with("name", name.name())
        .with("notes", schema + "." + name.name())
        .with(
            "lacks_columns", String.valueOf(known == null || known.columnOrdinal("name_words") < 0))
        .build();
  }
}
