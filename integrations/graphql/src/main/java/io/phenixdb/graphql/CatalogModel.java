package io.phenixdb.graphql;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.graphql.Table.Column;
import io.phenixdb.graphql.Table.Relation;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the tables, views and relations that a session may use. Confined to one thread. */
final class CatalogModel {
  private static final List<Privilege> ACTIONS =
      List.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE);

  private final Catalog catalog;
  private final Session session;
  private final Names types =
      new Names(
          "Query",
          "Mutation",
          "Subscription",
          "Direction",
          "Metric",
          "Int",
          "Float",
          "String",
          "Boolean",
          "ID",
          "AnyFilter");
  private final Map<Long, Table> tables = new LinkedHashMap<>();
  private final Map<String, Names> fields = new HashMap<>();

  private CatalogModel(Catalog catalog, Session session) {
    this.catalog = catalog;
    this.session = session;
    ColumnTypes.SCALARS.forEach(scalar -> types.take(scalar.getName() + "Filter"));
    ColumnTypes.SCALARS.forEach(scalar -> types.take(scalar.getName()));
  }

  static List<Table> read(Catalog catalog, Session session) {
    CatalogModel model = new CatalogModel(catalog, session);
    // The current schema comes first, so that its tables keep their names.
    for (boolean current : List.of(true, false)) {
      Predicate<QualifiedName> now =
          name ->
              name.schema().equals(session.schema()) == current
                  && !name.schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
                  && !name.name().contains("$");
      catalog.tables().values().stream()
          .filter(table -> now.test(table.name()))
          .forEach(model::addTable);
      catalog.views().values().stream()
          .filter(view -> now.test(view.name()))
          .forEach(model::addView);
    }
    catalog
        .tables()
        .values()
        .forEach(table -> table.foreignKeys().forEach(key -> model.addForeignKey(table, key)));
    catalog.graphs().values().forEach(model::addGraph);
    return List.copyOf(model.tables.values());
  }

  private Set<Privilege> privileges(QualifiedName name, SecuredObject.Kind kind, long id) {
    AccessControl access = catalog.access();
    boolean reachable =
        access.has(session.role(), Privilege.USAGE, SecuredObject.schema(name.schema()));
    return ACTIONS.stream()
        .filter(
            action -> reachable && access.has(session.role(), action, SecuredObject.of(kind, id)))
        // A token limits the tables of a graph, not the graph.
        .filter(action ->
            kind == SecuredObject.Kind.GRAPH
                || session.identity().limits().allows(action, name.schema(), name.name()))
        .collect(Collectors.toSet());
  }

  private Table add(long id, QualifiedName name, Set<Privilege> privileges) {
    String wanted =
        name.schema().equals(session.schema()) ? name.name() : name.schema() + "_" + name.name();
    Table table =
        new Table(
            types.take(wanted, SchemaBuilder.SUFFIXES.toArray(String[]::new)),
            sql(name),
            privileges,
            new LinkedHashMap<>(),
            new ArrayList<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    tables.put(id, table);
    fields.put(
        table.name(),
        new Names(
            "_cursor", "_distance", "_score", "_and", "_or", "_not", "true", "false", "null"));
    return table;
  }

  private static String sql(QualifiedName name) {
    return Identifiers.quoted(name.schema()) + "." + Identifiers.quoted(name.name());
  }

  private Names fields(Table table) {
    return Objects.requireNonNull(fields.get(table.name()));
  }

  private void addTable(TableDefinition definition) {
    Set<Privilege> privileges =
        new HashSet<>(privileges(definition.name(), SecuredObject.Kind.TABLE, definition.id()));
    if (definition.query() != null) {
      privileges.retainAll(Set.of(Privilege.SELECT));
    }
    if (privileges.isEmpty() || definition.visibleColumns().isEmpty()) {
      return;
    }
    Table table = add(definition.id(), definition.name(), privileges);
    for (ColumnDefinition column : definition.visibleColumns()) {
      String name = fields(table).take(column.name());
      boolean writable = !column.isGenerated() && column.identity() != IdentityKind.ALWAYS;
      boolean required =
          !column.nullable()
              && column.defaultSql() == null
              && column.identity() == IdentityKind.NONE
              && column.domainId() == 0;
      String metric =
          catalog.vectorIndexesOf(definition.id()).stream()
              .filter(index -> index.column() == definition.ordinalOf(column.id()))
              .map(index -> index.distance().name())
              .findFirst()
              .orElse("COSINE");
      table
          .columns()
          .put(
              name,
              new Column(
                  name,
                  Identifiers.quoted(column.name()),
                  column.type(),
                  column.nullable(),
                  writable,
                  required,
                  metric));
    }
    if (definition.primaryKey() instanceof KeyDefinition key) {
      table.key().addAll(columns(definition.id(), key.columns()));
    }
    Names indexes = new Names("true", "false", "null");
    for (TextIndexDefinition index : catalog.textIndexesOf(definition.id())) {
      List<Column> columns = columns(definition.id(), index.columns());
      if (!columns.isEmpty()) {
        table.textIndexes().put(indexes.take(index.name().name()), columns);
      }
    }
  }

  private void addView(ViewDefinition view) {
    if (!privileges(view.name(), SecuredObject.Kind.VIEW, view.id()).contains(Privilege.SELECT)) {
      return;
    }
    List<ResultColumn> columns;
    try (PreparedStatement all = session.prepare("SELECT * FROM " + sql(view.name()))) {
      columns = all.columns();
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      return; // The session cannot read what the view reads.
    }
    Table table = add(view.id(), view.name(), Set.of(Privilege.SELECT));
    for (ResultColumn column : columns) {
      String name = fields(table).take(column.label());
      table
          .columns()
          .put(
              name,
              new Column(
                  name,
                  Identifiers.quoted(column.label()),
                  column.type(),
                  true,
                  false,
                  false,
                  "COSINE"));
    }
  }

  /** The columns at some ordinals; none if the table or one of them is hidden. */
  private List<Column> columns(long tableId, List<Integer> ordinals) {
    Table table = tables.get(tableId);
    TableDefinition definition = catalog.table(tableId);
    if (table == null || definition == null || !table.may(Privilege.SELECT)) {
      return List.of();
    }
    List<Column> found =
        ordinals.stream()
            .map(ordinal -> Identifiers.quoted(definition.columns().get(ordinal).name()))
            .flatMap(
                sql -> table.columns().values().stream().filter(column -> column.sql().equals(sql)))
            .toList();
    return found.size() == ordinals.size() ? found : List.of();
  }

  private Table table(long id) {
    return Objects.requireNonNull(tables.get(id));
  }

  private void addForeignKey(TableDefinition definition, ForeignKeyDefinition key) {
    List<Column> own = columns(definition.id(), key.columns());
    List<Column> referenced = columns(key.referencedTableId(), key.referencedColumns());
    if (own.isEmpty() || referenced.isEmpty()) {
      return;
    }
    Table child = table(definition.id());
    Table parent = table(key.referencedTableId());
    String columns = own.stream().map(Column::name).collect(Collectors.joining("_"));
    String toOne =
        own.size() == 1 && columns.endsWith("_id")
            ? columns.substring(0, columns.length() - "_id".length())
            : parent.name();
    relate(child, toOne, "_by_" + columns, new Relation(parent, false, own, referenced, null));
    relate(
        parent, child.name(), "_by_" + columns, new Relation(child, true, referenced, own, null));
  }

  private void addGraph(PropertyGraphDefinition graph) {
    if (!privileges(graph.name(), SecuredObject.Kind.GRAPH, graph.id())
        .contains(Privilege.SELECT)) {
      return;
    }
    for (PropertyGraphDefinition.EdgeTable edges : graph.edgeTables()) {
      PropertyGraphDefinition.VertexTable from =
          graph.vertexTables().get(edges.sourceVertexTable());
      PropertyGraphDefinition.VertexTable to =
          graph.vertexTables().get(edges.destinationVertexTable());
      List<Column> fromKey =
          columns(
              from.tableId(), Objects.requireNonNullElse(edges.sourceTargets(), from.keyColumns()));
      List<Column> toKey =
          columns(
              to.tableId(),
              Objects.requireNonNullElse(edges.destinationTargets(), to.keyColumns()));
      List<Column> source = columns(edges.tableId(), edges.sourceColumns());
      List<Column> destination = columns(edges.tableId(), edges.destinationColumns());
      if (Stream.of(fromKey, toKey, source, destination).noneMatch(List::isEmpty)) {
        Table via = table(edges.tableId());
        String suffix = "_" + graph.name().name();
        relate(
            table(from.tableId()),
            edges.alias() + "_out",
            suffix,
            new Relation(
                table(to.tableId()),
                true,
                fromKey,
                source,
                new Table.Edges(via, destination, toKey)));
        relate(
            table(to.tableId()),
            edges.alias() + "_in",
            suffix,
            new Relation(
                table(from.tableId()),
                true,
                toKey,
                destination,
                new Table.Edges(via, source, fromKey)));
      }
    }
  }

  private void relate(Table table, String name, String suffixIfTaken, Relation relation) {
    Names names = fields(table);
    table.relations().put(names.take(names.isTaken(name) ? name + suffixIfTaken : name), relation);
  }
}
