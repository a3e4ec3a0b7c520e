package io.phenixdb.planner.statement.ddl.graph;

import io.phenixdb.parser.graph.CreatePropertyGraph;
import io.phenixdb.parser.graph.EdgeTable;
import io.phenixdb.parser.graph.EndPoint;
import io.phenixdb.parser.graph.VertexTable;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Plans CREATE PROPERTY GRAPH: element tables, keys and end points; labels by {@link GraphLabels}.
 */
public final class GraphPlanner {
  static final String PROBABILITY = "probability";
  static final String SHORTCUTS = "shortcuts";

  private final DdlScope scope;
  private final GraphLabels labels;
  private final Set<String> aliases = new HashSet<>();
  private final List<PropertyGraphDefinition.VertexTable> vertices = new ArrayList<>();
  private final List<TableDefinition> vertexRows = new ArrayList<>();

  /** The reasons why the engine cannot maintain an index for the graph. */
  private final List<String> obstacles = new ArrayList<>();

  private @Nullable PropertyGraphDefinition replaced;
  private @Nullable String withoutShortcuts;

  /** Plans with the catalog and the names of a statement. */
  public GraphPlanner(DdlScope scope) {
    this.scope = scope;
    this.labels = new GraphLabels(scope);
  }

  /** Plans CREATE PROPERTY GRAPH. A graph over a temporary table is temporary. */
  public Command plan(CreatePropertyGraph statement) {
    boolean temporary =
        statement.temporary
            || Stream.concat(
                    statement.vertexTables().stream(),
                    statement.edgeTables().stream().map(node -> node.element))
                .anyMatch(node -> isTemporary(relation(node).name()));
    QualifiedName name =
        temporary
            ? scope.names().createdTemporary(statement.name)
            : scope.names().created(statement.name);
    PropertyGraphDefinition old = statement.orReplace ? scope.catalog().graph(name) : null;
    if (statement.ifNotExists && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    if (old == null) {
      scope.requireFree(statement.name, name);
    }
    List<CatalogChange> changes = new ArrayList<>();
    if (temporary && !scope.names().hasTemporarySchema()) {
      changes.add(new CatalogChange.CreateSchema(name.schema()));
    }
    changes.add(
        new CatalogChange.CreateGraph(
            define(name, old, statement.vertexTables(), statement.edgeTables()), old != null));
    return new Command.ChangeCatalog(statement.title(), changes, notice());
  }

  /** Checks the element tables of a new graph, which may replace an old one. */
  PropertyGraphDefinition define(
      QualifiedName name,
      @Nullable PropertyGraphDefinition old,
      List<VertexTable> vertexTables,
      List<EdgeTable> edgeTables) {
    replaced = old;
    vertexTables.forEach(node -> addVertexTable(node, table(node, name)));
    List<PropertyGraphDefinition.EdgeTable> edges =
        edgeTables.stream().map(node -> edgeTable(node, table(node.element, name))).toList();
    if (!obstacles.isEmpty()
        && edges.stream().anyMatch(PropertyGraphDefinition.EdgeTable::isLearned)) {
      throw StatementErrors.unsupported(
          edgeTables.getFirst(),
          "learned probabilities need an indexed graph, but " + obstacles.getFirst(),
          null);
    }
    edges.stream()
        .filter(PropertyGraphDefinition.EdgeTable::shortcuts)
        .forEach(this::checkShortcuts);
    PropertyGraphDefinition graph =
        new PropertyGraphDefinition(
            scope.newId(),
            name,
            vertices,
            edges,
            "",
            vertices.isEmpty() || !obstacles.isEmpty(),
            null);
    return graph.with(name, new GraphText(scope.catalog()).of(graph));
  }

  /** An obstacle is no error, because a later statement may remove it, as in a dump. */
  private void checkShortcuts(PropertyGraphDefinition.EdgeTable edges) {
    scope.requireOwner(Objects.requireNonNull(scope.catalog().table(edges.tableId())));
    if (LearnedTable.obstacleToShortcuts(edges, scope.catalog()) instanceof String obstacle) {
      withoutShortcuts = "edge table " + edges.alias() + " gets no shortcuts while " + obstacle;
    }
  }

  /** Tells why the graph that was defined has no index or gets no shortcuts; else null. */
  @Nullable String notice() {
    return obstacles.isEmpty()
        ? withoutShortcuts
        : "the graph has no index, because "
            + obstacles.getFirst()
            + "; each search for paths will read all its tables";
  }

  private boolean isTemporary(QualifiedName name) {
    return name.schema().equals(scope.context().temporarySchema());
  }

  private SchemaMember relation(VertexTable node) {
    return scope.names().findTable(node.table) == null
            && scope.names().find(node.table, scope.catalog()::view) instanceof ViewDefinition view
            && scope.catalog().partitioned(view.id()) == null
        ? view
        : scope.names().allStored(node.table, "be part of a graph");
  }

  private TableDefinition table(VertexTable node, QualifiedName graph) {
    SchemaMember relation = relation(node);
    if (isTemporary(relation.name()) && !isTemporary(graph)) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_TABLE_DEFINITION,
          "a permanent graph cannot have the temporary element table " + relation.name().name());
    }
    if (replaced != null && scope.definitions().withViews(replaced.id()).contains(relation.id())) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_OBJECT_DEFINITION,
          "property graph \"" + graph.name() + "\" would read itself");
    }
    TableDefinition table = ElementTables.columnsOf(relation, scope.queries());
    if (relation instanceof ViewDefinition view
        && view.columnNames().size() != table.columns().size()) {
      throw StatementErrors.unsupported(
          node,
          "view " + view.name() + " is of an earlier release, and its columns are not fixed",
          "define it again with CREATE OR REPLACE VIEW");
    }
    if (!isPlain(table)) {
      obstacles.add(
          table.name().name()
              + (relation instanceof ViewDefinition
                  ? " is a view"
                  : " is in an inheritance hierarchy"));
    }
    return table;
  }

  /** Whether a table stores all the rows that it shows, so that each has a row id. */
  private boolean isPlain(TableDefinition table) {
    return scope.catalog().table(table.id()) != null
        && Lineage.of(table).parentIds().isEmpty()
        && scope.catalog().heirsOf(table.id()).isEmpty();
  }

  private void addVertexTable(VertexTable node, TableDefinition table) {
    String alias = alias(node);
    vertexRows.add(table);
    vertices.add(
        new PropertyGraphDefinition.VertexTable(
            alias, table.id(), vertexKey(node, table), labels.of(node, table, alias)));
  }

  private String alias(VertexTable node) {
    SqlIdentifier written = node.alias;
    SqlIdentifier place = written == null ? node.table : written;
    String alias = CatalogNames.last(place);
    if (!aliases.add(alias)) {
      throw StatementErrors.at(
          place,
          SqlState.DUPLICATE_OBJECT,
          "element table \"" + alias + "\" appears twice in the graph",
          "give one an alias with AS");
    }
    return alias;
  }

  /** The declared key, in the order of an enforced key with its columns; or the primary key. */
  private List<Integer> vertexKey(VertexTable node, TableDefinition table) {
    SqlNodeList written = node.key;
    if (written == null) {
      return primaryKey(node, table);
    }
    List<Integer> columns = CatalogNames.columns(table, written);
    for (KeyDefinition key : table.keys()) {
      if (Set.copyOf(key.columns()).equals(Set.copyOf(columns))) {
        return key.columns();
      }
    }
    obstacles.add("the key of " + table.name().name() + " is no primary key or unique key");
    return columns;
  }

  private static List<Integer> primaryKey(SqlNode node, TableDefinition table) {
    KeyDefinition key = table.primaryKey();
    if (key == null) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_OBJECT_DEFINITION,
          "element table \"" + table.name().name() + "\" has no primary key",
          "name the key of the element table with KEY (columns)");
    }
    return key.columns();
  }

  private PropertyGraphDefinition.EdgeTable edgeTable(EdgeTable node, TableDefinition table) {
    VertexTable element = node.element;
    String alias = alias(element);
    End source = end(node.source, table, "SOURCE");
    End destination = end(node.destination, table, "DESTINATION");
    Set<String> learned = learnedOptions(node);
    return new PropertyGraphDefinition.EdgeTable(
        alias,
        table.id(),
        edgeKey(element, table),
        source.columns(),
        source.vertexTable(),
        destination.columns(),
        destination.vertexTable(),
        labels.of(element, table, alias),
        learned.isEmpty() ? 0 : learnedTable(alias, table, source, destination),
        source.targets(),
        destination.targets(),
        learned.contains(SHORTCUTS));
  }

  /** The names of the options, whose only value is LEARNED. */
  private static Set<String> learnedOptions(EdgeTable node) {
    Set<String> learned = new HashSet<>();
    for (SqlNode entry : node.options) {
      OptionEntry option = (OptionEntry) entry;
      if (!Set.of(PROBABILITY, SHORTCUTS).contains(Options.name(option))
          || !Options.text(option).equalsIgnoreCase("learned")) {
        throw StatementErrors.at(
            entry,
            SqlState.INVALID_ARGUMENT,
            "an edge table has no option " + option,
            "write WITH (PROBABILITY LEARNED) or WITH (SHORTCUTS LEARNED), or leave WITH out");
      }
      learned.add(Options.name(option));
    }
    return learned;
  }

  /** Where it is kept what is learned: as before, where a graph is replaced by one like it. */
  private long learnedTable(String alias, TableDefinition table, End source, End destination) {
    PropertyGraphDefinition before = replaced;
    if (before != null) {
      for (PropertyGraphDefinition.EdgeTable edges : before.edgeTables()) {
        boolean same =
            edges.isLearned()
                && edges.alias().equals(alias)
                && edges.tableId() == table.id()
                && isSame(source, before, edges.sourceVertexTable(), edges.sourceColumns())
                && isSame(
                    destination,
                    before,
                    edges.destinationVertexTable(),
                    edges.destinationColumns());
        if (same) {
          return edges.learnedTableId();
        }
      }
    }
    return scope.newId();
  }

  private boolean isSame(
      End end, PropertyGraphDefinition before, int vertexTable, List<Integer> columns) {
    PropertyGraphDefinition.VertexTable now = vertices.get(end.vertexTable());
    PropertyGraphDefinition.VertexTable then = before.vertexTables().get(vertexTable);
    return end.columns().equals(columns)
        && now.tableId() == then.tableId()
        && now.keyColumns().equals(then.keyColumns());
  }

  /** The declared key, or the primary key. A plain table may have none. */
  private List<Integer> edgeKey(VertexTable node, TableDefinition table) {
    SqlNodeList written = node.key;
    if (written != null) {
      return CatalogNames.columns(table, written);
    }
    return table.primaryKey() == null && isPlain(table) ? List.of() : primaryKey(node, table);
  }

  /**
   * Where edges begin or end.
   *
   * @param columns of the edge table, in the order of the vertex key or of the targets
   * @param targets the columns of the vertex table that they refer to; null for its key
   */
  private record End(int vertexTable, List<Integer> columns, @Nullable List<Integer> targets) {}

  private End end(EndPoint node, TableDefinition edge, String words) {
    int position = vertexTable(node.vertexTable);
    PropertyGraphDefinition.VertexTable vertex = vertices.get(position);
    End end =
        node.key instanceof SqlNodeList written
            ? declared(node, CatalogNames.columns(edge, written), position)
            : new End(position, foreignKey(node, edge, vertex, words), null);
    List<Integer> targets = Objects.requireNonNullElse(end.targets(), vertex.keyColumns());
    for (int i = 0; i < targets.size(); i++) {
      ColumnDefinition own = edge.columns().get(end.columns().get(i));
      DataType other = vertexRows.get(position).columns().get(targets.get(i)).type();
      if (!KeyTypes.areComparable(own.type(), other)) {
        throw StatementErrors.at(
            node,
            SqlState.DATATYPE_MISMATCH,
            "column \"%s\" is %s, the key column of \"%s\" that it refers to is %s"
                .formatted(own.name(), own.type(), vertex.alias(), other));
      }
    }
    return end;
  }

  private int vertexTable(SqlIdentifier name) {
    for (int i = 0; i < vertices.size(); i++) {
      if (vertices.get(i).alias().equals(CatalogNames.last(name))) {
        return i;
      }
    }
    throw StatementErrors.at(
        name,
        SqlState.UNDEFINED_OBJECT,
        "\"" + CatalogNames.text(name) + "\" is no vertex table of the graph");
  }

  private End declared(EndPoint node, List<Integer> columns, int vertexTable) {
    PropertyGraphDefinition.VertexTable vertex = vertices.get(vertexTable);
    List<Integer> targets =
        node.referencedColumns instanceof SqlNodeList referenced
            ? CatalogNames.columns(vertexRows.get(vertexTable), referenced)
            : vertex.keyColumns();
    if (columns.size() != targets.size()) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_OBJECT_DEFINITION,
          "the edge has " + columns.size() + " columns for a key of " + targets.size());
    }
    if (Set.copyOf(targets).equals(Set.copyOf(vertex.keyColumns()))) {
      return new End(
          vertexTable,
          vertex.keyColumns().stream().map(target -> columns.get(targets.indexOf(target))).toList(),
          null);
    }
    obstacles.add("edges refer to other columns of " + vertex.alias() + " than its key");
    return new End(vertexTable, columns, targets);
  }

  /** The only foreign key of the edge table to the vertex table. */
  private static List<Integer> foreignKey(
      EndPoint node,
      TableDefinition edge,
      PropertyGraphDefinition.VertexTable vertex,
      String words) {
    ForeignKeyDefinition found = null;
    for (ForeignKeyDefinition key : edge.foreignKeys()) {
      if (key.referencedTableId() == vertex.tableId()
          && new HashSet<>(key.referencedColumns()).equals(new HashSet<>(vertex.keyColumns()))) {
        if (found != null) {
          throw needsKey(node, words, edge, "more than one foreign key", vertex);
        }
        found = key;
      }
    }
    @Nullable ForeignKeyDefinition only = found;
    if (only == null) {
      throw needsKey(node, words, edge, "no foreign key", vertex);
    }
    List<Integer> ordered = new ArrayList<>();
    for (int target : vertex.keyColumns()) {
      ordered.add(only.columns().get(only.referencedColumns().indexOf(target)));
    }
    return ordered;
  }

  private static RuntimeException needsKey(
      EndPoint node,
      String words,
      TableDefinition edge,
      String how,
      PropertyGraphDefinition.VertexTable vertex) {
    return StatementErrors.at(
        node,
        SqlState.INVALID_OBJECT_DEFINITION,
        "table \"%s\" has %s to the key of \"%s\""
            .formatted(edge.name().name(), how, vertex.alias()),
        "write " + words + " KEY (columns) REFERENCES " + vertex.alias());
  }
}
