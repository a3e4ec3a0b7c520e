package io.phenixdb.planner.statement.ddl.session;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.ordered;
import static io.phenixdb.planner.syntax.Trees.star;
import static io.phenixdb.planner.syntax.Trees.text;

import io.phenixdb.parser.statement.DescribeQuery;
import io.phenixdb.parser.statement.DescribeTable;
import io.phenixdb.parser.statement.ShowCreate;
import io.phenixdb.parser.statement.ShowObjects;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.statement.ddl.alter.TypePlanner;
import io.phenixdb.planner.statement.ddl.schema.MaterializedViewPlanner;
import io.phenixdb.planner.statement.ddl.schema.Partitions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.error.PlanningErrors;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Plans DESCRIBE, SHOW of listings and SHOW CREATE as queries over the system tables. */
public record ShowPlanner(DdlScope scope) {
  /** Every user sees the catalog, so the names need no USAGE on their schemas. */
  public ShowPlanner {
    scope = new DdlScope(scope.context(), scope.queries(), new CatalogNames(scope.context()));
  }

  private static final List<String> INDEX_COLUMNS =
      List.of("schema_name", "table_name", "index_name", "index_kind", "is_unique");
  private static final List<String> DESCRIBED_COLUMNS =
      List.of(
          "ordinal",
          "column_name",
          "data_type",
          "is_nullable",
          "column_default",
          "column_key",
          "column_comment");

  /** Plans SHOW of a listing, as a query. */
  public PlannedStatement show(ShowObjects statement) {
    SqlIdentifier within = statement.scope;
    return switch (statement.listing) {
      case ALL -> new Command.ShowOption(null);
      case TABLES ->
          listing(
              statement,
              standard("tables", "table_schema", "table_name", "table_type", "table_comment")
                  .where(isSchema("table_schema", within)),
              "table_name");
      case VIEWS ->
          listing(
              statement,
              standard("views", "table_schema", "table_name", "view_definition")
                  .where(isSchema("table_schema", within)),
              "table_name");
      case SCHEMAS -> listing(statement, standard("schemata", "schema_name"), "schema_name");
      case SEQUENCES ->
          listing(
              statement,
              standard("sequences", "sequence_schema", "sequence_name", "start_value", "increment")
                  .where(isSchema("sequence_schema", within)),
              "sequence_name");
      case PROPERTY_GRAPHS ->
          listing(
              statement,
              standard(
                      "property_graphs",
                      "property_graph_schema",
                      "property_graph_name",
                      "definition")
                  .where(isSchema("property_graph_schema", within)),
              "property_graph_name");
      case INDEXES ->
          listing(
              statement,
              select(names(INDEX_COLUMNS))
                  .from(name("sys", "indexes"))
                  .where(within == null ? isSchema("schema_name", null) : isTable(within)),
              "index_name");
      case TIERS -> listing(statement, select(star()).from(name("sys", "tiers")), "tier");
      case COLUMNS -> columns(statement, within);
    };
  }

  private PlannedStatement columns(ShowObjects statement, @Nullable SqlIdentifier table) {
    if (table == null) {
      throw StatementErrors.at(statement, SqlState.SYNTAX_ERROR, "write SHOW COLUMNS FROM table");
    }
    return describe(table, matches("column_name", statement));
  }

  private static SelectBuilder standard(String table, String... columns) {
    return select(names(List.of(columns))).from(name("information_schema", table));
  }

  private SqlNode isSchema(String column, @Nullable SqlIdentifier named) {
    return equal(
        name(column), text(named == null ? scope.context().schema() : CatalogNames.last(named)));
  }

  private SqlNode isTable(SqlIdentifier name) {
    QualifiedName table = scope.names().table(name).name();
    return and(
        equal(name("schema_name"), text(table.schema())),
        equal(name("table_name"), text(table.name())));
  }

  private PlannedStatement listing(ShowObjects statement, SelectBuilder rows, String key) {
    return query(ordered(rows.where(matches(key, statement)).build(), name(key), null));
  }

  private static @Nullable SqlNode matches(String column, ShowObjects statement) {
    SqlNode pattern = statement.pattern;
    return pattern == null
        ? null
        : apply(SqlStdOperatorTable.LIKE, name(column), text(Options.text(pattern, pattern)));
  }

  /** Plans DESCRIBE, as a query. */
  public PlannedStatement describe(DescribeTable statement) {
    SqlIdentifier column = statement.column;
    if (column == null) {
      return describe(statement.table, null);
    }
    TableDefinition table = scope.names().findTable(statement.table);
    String name =
        table == null
            ? CatalogNames.last(column)
            : table.columns().get(CatalogNames.column(table, column)).name();
    return describe(statement.table, equal(name("column_name"), text(name)));
  }

  /** The columns of a table, view or system table; 42P01 by planning a query on it. */
  private PlannedStatement describe(SqlIdentifier name, @Nullable SqlNode where) {
    TableDefinition table = scope.names().findTable(name);
    return described(table == null ? queryRows(name) : DescribedColumns.rows(table), where);
  }

  /** The columns of a query. */
  public PlannedStatement describe(DescribeQuery statement) {
    return described(DescribedColumns.rows(scope.queries().columns(statement.query)), null);
  }

  private PlannedStatement described(SqlNode rows, @Nullable SqlNode where) {
    SqlNode all =
        select(star()).from(as(rows, "described", DESCRIBED_COLUMNS)).where(where).build();
    return query(ordered(all, name("ordinal"), null));
  }

  private SqlNode queryRows(SqlIdentifier name) {
    List<ResultColumn> columns;
    try {
      columns = scope.queries().columns(Selects.all(name));
    } catch (RuntimeException e) {
      DatabaseException failure = PlanningErrors.translate(e);
      if (failure.state() == SqlState.UNDEFINED_TABLE) {
        throw CatalogNames.undefinedTable(name);
      }
      throw failure;
    }
    return DescribedColumns.rows(columns);
  }

  /** Plans SHOW CREATE, as a query. */
  public PlannedStatement showCreate(ShowCreate statement) {
    Catalog catalog = scope.catalog();
    SqlIdentifier name = statement.name;
    DdlText text = new DdlText(catalog);
    String ddl =
        switch (statement.object) {
          case TABLE, FOREIGN_TABLE ->
              Partitions.tableOf(name, scope) == null
                  ? table(text, scope.names().table(name))
                  : text.of(
                      Objects.requireNonNull(
                          scope.names().<ViewDefinition>find(name, catalog::view)));
          case PROPERTY_GRAPH -> text.of(scope.names().graph(name));
          case VIEW -> {
            ViewDefinition view = scope.names().find(name, catalog::view);
            if (view == null) {
              throw CatalogNames.undefinedTable(name);
            }
            yield text.of(view);
          }
          case SEQUENCE -> {
            SequenceDefinition sequence = scope.names().find(name, catalog::sequence);
            yield text.of(required(sequence, statement));
          }
          case INDEX -> index(text, statement);
          case TYPE, DOMAIN -> text.of(new TypePlanner(scope).find(name));
          case MATERIALIZED_VIEW -> {
            TableDefinition view = MaterializedViewPlanner.find(scope, name);
            if (view == null) {
              throw MaterializedViewPlanner.undefined(scope, name);
            }
            yield text.of(view);
          }
          case SCHEMA, TIER, COLLATION, CONSTRAINT, SERVER, TRIGGER, POLICY, COLUMN ->
              throw StatementErrors.unsupported(
                  statement,
                  "SHOW CREATE " + statement.object.words() + " is not supported",
                  "use TABLE, VIEW, INDEX, SEQUENCE or PROPERTY GRAPH");
        };
    return query(select(as(text(ddl), "create_statement")).build());
  }

  /** With its tier policies, which are statements of their own. */
  private String table(DdlText text, TableDefinition table) {
    return Stream.concat(
            Stream.of(text.of(table)),
            scope.catalog().tierPolicies().stream()
                .filter(policy -> policy.tableId() == table.id())
                .map(text::of))
        .collect(Collectors.joining(";\n"));
  }

  private String index(DdlText text, ShowCreate statement) {
    Catalog catalog = scope.catalog();
    VectorIndexDefinition vectorIndex = scope.names().find(statement.name, catalog::vectorIndex);
    if (vectorIndex != null) {
      return text.of(vectorIndex);
    }
    TextIndexDefinition textIndex = scope.names().find(statement.name, catalog::textIndex);
    if (textIndex != null) {
      return text.of(textIndex);
    }
    IndexDefinition index = scope.names().find(statement.name, catalog::index);
    return text.of(required(index, statement));
  }

  private static <T> T required(@Nullable T object, ShowCreate statement) {
    if (object == null) {
      throw StatementErrors.at(
          statement.name,
          SqlState.UNDEFINED_OBJECT,
          "%s \"%s\" does not exist"
              .formatted(
                  statement.object.words().toLowerCase(java.util.Locale.ROOT),
                  CatalogNames.text(statement.name)));
    }
    return object;
  }

  private PlannedStatement query(SqlNode query) {
    return scope.queries().query(query);
  }
}
