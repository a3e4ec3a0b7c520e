package io.phenixdb.planner.statement.ddl.foreign;

import io.phenixdb.parser.foreign.CreateForeignTable;
import io.phenixdb.parser.foreign.ImportForeignSchema;
import io.phenixdb.parser.foreign.OptionChange;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.optimizer.adapter.jdbc.ForeignRelation;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.planner.statement.ddl.table.CreateTablePlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans CREATE FOREIGN TABLE and IMPORT FOREIGN SCHEMA. Both need USAGE on the server. */
public record ForeignTablePlanner(DdlScope scope) {

  /** Plans CREATE FOREIGN TABLE. The source is not asked. */
  public Command create(CreateForeignTable statement) {
    ForeignServer server = usable(statement.server);
    Command.ChangeCatalog local =
        (Command.ChangeCatalog) new CreateTablePlanner(scope).plan(statement.table);
    List<CatalogChange> changes = new ArrayList<>(local.changes());
    changes.replaceAll(change ->
        change instanceof CatalogChange.CreateTable(TableDefinition table)
            ? new CatalogChange.CreateTable(foreign(table, server, statement))
            : change);
    return new Command.ChangeCatalog(statement.title(), changes, local.warning())
        .skipping(local.skipped());
  }

  private static TableDefinition foreign(
      TableDefinition table, ForeignServer server, CreateForeignTable statement) {
    ForeignTable foreign =
        new ForeignTable(
            server.id(),
            ForeignOptions.changed(
                Map.of(), statement.options, ForeignOption.Owner.TABLE, statement),
            List.of());
    for (ColumnDefinition column : table.columns()) {
      List<OptionChange> options = statement.columnOptions.getOrDefault(column.name(), List.of());
      foreign =
          foreign.withOptions(
              column,
              ForeignOptions.changed(Map.of(), options, ForeignOption.Owner.COLUMN, statement));
    }
    TableDraft draft = new TableDraft(table);
    draft.foreign = foreign;
    return draft.definition();
  }

  /** Plans IMPORT FOREIGN SCHEMA. The source is asked when the statement runs. */
  public Command importSchema(ImportForeignSchema statement) {
    return new Command.Stages(
        statement.title(),
        List.of(now ->
            new ForeignTablePlanner(DdlScope.of(now, scope.queries().in(now)))
                .imported(statement)));
  }

  private Command imported(ImportForeignSchema statement) {
    ForeignServer server = usable(statement.server);
    String schema = scope.context().schemaNamed(statement.localSchema.getSimple());
    scope.names().requireOwnSchema(statement.localSchema, schema);
    ForeignLogin login = ForeignRelation.login(server, scope.context());
    Set<String> listed =
        statement.tables.stream()
            .map(name -> ((SqlIdentifier) name).getSimple())
            .collect(Collectors.toSet());
    Predicate<String> wanted =
        name ->
            listed.isEmpty()
                || statement.except
                    != (listed.contains(name) || listed.contains(localName(login, name)));
    List<CatalogChange> changes = new ArrayList<>();
    for (SourceTable source :
        scope
            .context()
            .statistics()
            .foreignSources()
            .tables(login, statement.remoteSchema.getSimple(), wanted)) {
      QualifiedName name = new QualifiedName(schema, localName(login, source.name().getLast()));
      scope.requireFree(statement, name);
      changes.add(new CatalogChange.CreateTable(table(name, source, login)));
    }
    return DdlScope.changed(statement.title(), changes);
  }

  private TableDefinition table(QualifiedName name, SourceTable source, ForeignLogin login) {
    TableDraft draft = new TableDraft(scope.newId(), name);
    ForeignTable foreign =
        new ForeignTable(
            login.server().id(),
            Map.of(
                ForeignOption.SCHEMA_NAME.text(),
                source.name().getFirst(),
                ForeignOption.TABLE_NAME.text(),
                source.name().getLast()),
            List.of());
    for (SourceColumn each : source.columns()) {
      // Local names that begin with $ belong to hidden columns.
      String local = (each.name().startsWith("$") ? "_" : "") + localName(login, each.name());
      ColumnDefinition column =
          new ColumnDefinition(draft.columns.size(), local, each.type(), !each.notNull());
      draft.columns.add(column);
      foreign = foreign.withOptions(column, Map.of(ForeignOption.COLUMN_NAME.text(), each.name()));
    }
    draft.foreign = foreign;
    return draft.definition();
  }

  /**
   * Where the source folds names to upper case, such a name gets the lower case that is usual here.
   */
  private static String localName(ForeignLogin login, String name) {
    boolean folds = login.dialect() == SourceDialect.H2 || login.dialect() == SourceDialect.OTHER;
    return folds && name.equals(name.toUpperCase(Locale.ROOT))
        ? name.toLowerCase(Locale.ROOT)
        : name;
  }

  private ForeignServer usable(SqlIdentifier name) {
    ForeignServer server = ForeignOptions.server(scope, name);
    new AccessCheck(scope.context()).requireServer(server);
    return server;
  }
}
