package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.CreateSchema;
import io.phenixdb.parser.ddl.CreateSequence;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.CreateView;
import io.phenixdb.parser.statement.DestroySchemaKey;
import io.phenixdb.parser.time.PartitionStatement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Plans CREATE SCHEMA, and the destruction of a schema's key. Stateless. */
public final class SchemaPlanner {
  private SchemaPlanner() {}

  /**
   * The command for a statement. Where the session calls the default schema as PostgreSQL does, it
   * is there already, but may be created while nothing is in it: programs that drop and create it
   * want it empty.
   */
  public static Command create(CreateSchema statement, DdlScope scope) {
    String name = CatalogNames.last(statement.name());

    if (exists(name, scope) && statement.ifNotExists) {
      return DdlScope.skipped(statement.title(), "schema \"" + name + "\" already exists");
    }
    if (isDropped(name, scope)) {
      return DdlScope.changed(statement.title(), List.of());
    }
    requireFree(statement.name(), scope);
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.CreateSchema(name)));
  }

  /**
   * The command that destroys the key of a dropped schema. It creates the schema and drops it with
   * its key, which locks the name and reaches all nodes of a cluster.
   */
  public static Command destroyKey(DestroySchemaKey statement, DdlScope scope) {
    String name = CatalogNames.last(statement.schema);
    if (exists(name, scope)) {
      throw StatementErrors.at(
          statement.schema,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "schema \"" + name + "\" exists and needs its key",
          "drop the schema first");
    }
    return DdlScope.changed(
        statement.title(),
        List.of(new CatalogChange.CreateSchema(name), new CatalogChange.DropSchema(name, true)));
  }

  /** Whether the name is that of the default schema, which counts as dropped while it is empty. */
  static boolean isDropped(String name, DdlScope scope) {
    return scope.context().isDefaultSchema(name)
        && names(scope.catalog()).noneMatch(each -> each.schema().equals(Catalog.DEFAULT_SCHEMA));
  }

  private static boolean exists(String name, DdlScope scope) {
    return scope.catalog().schemas().contains(name)
        || CatalogNames.SYSTEM_SCHEMAS.contains(name)
        || scope.context().isDefaultSchema(name);
  }

  /** Refuses the name of a schema that is taken or reserved. */
  static void requireFree(SqlIdentifier written, DdlScope scope) {
    String name = CatalogNames.last(written);
    if (name.startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)) {
      throw StatementErrors.at(
          written,
          SqlState.INVALID_NAME,
          "schemas named " + name + " hold the temporary tables of sessions");
    }
    if (exists(name, scope)) {
      throw StatementErrors.at(
          written, SqlState.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
    }
  }

  /**
   * The elements in the order in which they are created; 42P15 for one that names another schema.
   */
  public static List<SqlNode> elements(CreateSchema statement) {
    for (SqlNode element : statement.elements) {
      SqlIdentifier name =
          switch (element) {
            case CreateSequence sequence -> sequence.name;
            case CreateTable table -> table.name();
            case PartitionStatement partition -> partition.name;
            case CreateView view -> view.clauses.name();
            default -> statement.name();
          };
      if (!name.isSimple()
          && !name.names.get(name.names.size() - 2).equals(statement.name().getSimple())) {
        throw StatementErrors.at(
            name,
            SqlState.INVALID_SCHEMA_DEFINITION,
            CatalogNames.text(name) + " is not in the schema that is being created");
      }
    }
    return statement.elements.stream()
        .sorted(
            Comparator.comparingInt(element ->
                switch (element) {
                  case CreateSequence _ -> 0;
                  case CreateTable _, PartitionStatement _ -> 1;
                  case CreateView _ -> 2;
                  default -> 3;
                }))
        .toList();
  }

  private static Stream<QualifiedName> names(Catalog catalog) {
    return Stream.of(
            catalog.tables().values().stream().map(TableDefinition::name),
            catalog.views().values().stream().map(ViewDefinition::name),
            catalog.types().values().stream().map(TypeDefinition::name),
            catalog.sequences().values().stream().map(SequenceDefinition::name))
        .flatMap(Function.identity());
  }
}
