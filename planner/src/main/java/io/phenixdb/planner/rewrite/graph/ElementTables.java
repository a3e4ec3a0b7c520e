package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.parser.graph.LabelExpression;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** The element tables of one graph with their tables, labels, keys and properties. Immutable. */
public final class ElementTables {
  private final PropertyGraphDefinition graph;
  private final List<TableDefinition> vertices;
  private final List<TableDefinition> edges;
  private final List<SqlIdentifier> sources;

  /** The tables of an indexed graph in a catalog. */
  public ElementTables(PropertyGraphDefinition graph, Catalog catalog) {
    this(
        graph,
        graph.elementTables().stream()
            .map(each -> Objects.requireNonNull(catalog.table(each.tableId())))
            .toList());
  }

  /** A graph with the table of each vertex table, and then of each edge table. */
  public ElementTables(PropertyGraphDefinition graph, List<TableDefinition> tables) {
    this(graph, tables, tables.stream().map(table -> Trees.name(table.name())).toList());
  }

  /** The same with the names under which FROM reads the tables. */
  public ElementTables(
      PropertyGraphDefinition graph, List<TableDefinition> tables, List<SqlIdentifier> sources) {
    this.graph = graph;
    this.vertices = List.copyOf(tables.subList(0, graph.vertexTables().size()));
    this.edges = List.copyOf(tables.subList(vertices.size(), tables.size()));
    this.sources = List.copyOf(sources);
  }

  /** A table itself, or a table with the id, the name and the columns of a view. */
  public static TableDefinition columnsOf(SchemaMember relation, QueryPlanning queries) {
    return relation instanceof TableDefinition table
        ? table
        : tableOf(
            relation.id(),
            relation.name(),
            queries.columns(Selects.all(Trees.name(relation.name()))));
  }

  /** A table without constraints that has the columns of a query. */
  public static TableDefinition tableOf(
      long id, QualifiedName name, List<PlannedStatement.ResultColumn> columns) {
    return new TableDefinition(
        id,
        name,
        IntStream.range(0, columns.size())
            .mapToObj(i ->
                new ColumnDefinition(
                    i, columns.get(i).label(), columns.get(i).type().storable(), true))
            .toList(),
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  /** The name under which FROM reads an element table. */
  public List<String> source(ElementKind kind, int position) {
    return sources.get(kind == ElementKind.VERTEX ? position : vertices.size() + position).names;
  }

  /** The definition of the graph. */
  public PropertyGraphDefinition graph() {
    return graph;
  }

  /** The number of vertex tables or of edge tables. */
  public int count(ElementKind kind) {
    return kind == ElementKind.VERTEX ? vertices.size() : edges.size();
  }

  /** The positions of all vertex tables or of all edge tables. */
  public List<Integer> all(ElementKind kind) {
    return IntStream.range(0, count(kind)).boxed().toList();
  }

  /** The columns of an element table. */
  public TableDefinition table(ElementKind kind, int position) {
    return (kind == ElementKind.VERTEX ? vertices : edges).get(position);
  }

  VertexTable vertex(int position) {
    return graph.vertexTables().get(position);
  }

  /** The edge table at a position. */
  public EdgeTable edge(int position) {
    return graph.edgeTables().get(position);
  }

  /** The ordinals of the key of an element table; none for edges without a key. */
  public List<Integer> key(ElementKind kind, int position) {
    return kind == ElementKind.VERTEX ? vertex(position).keyColumns() : edge(position).keyColumns();
  }

  /** The name of an element table in the graph. */
  public String alias(ElementKind kind, int position) {
    return kind == ElementKind.VERTEX ? vertex(position).alias() : edge(position).alias();
  }

  /** The labels of an element table. */
  public List<Label> labels(ElementKind kind, int position) {
    return kind == ElementKind.VERTEX ? vertex(position).labels() : edge(position).labels();
  }

  /** A property of an element table under any of its labels, or null. */
  public @Nullable Property property(ElementKind kind, int position, String name) {
    for (Label label : labels(kind, position)) {
      for (Property property : label.properties()) {
        if (property.name().equals(name)) {
          return property;
        }
      }
    }
    return null;
  }

  /** The names of the properties of some element tables, in the order of their definitions. */
  public List<String> properties(ElementKind kind, List<Integer> positions) {
    return positions.stream()
        .flatMap(position -> labels(kind, position).stream())
        .flatMap(label -> label.properties().stream())
        .map(Property::name)
        .distinct()
        .toList();
  }

  /** Whether any element table has a property. */
  public boolean isProperty(String name) {
    for (ElementKind kind : ElementKind.values()) {
      for (int i = 0; i < count(kind); i++) {
        if (property(kind, i, name) != null) {
          return true;
        }
      }
    }
    return false;
  }

  /** The positions of the element tables whose labels satisfy an expression; null accepts all. */
  public List<Integer> matching(ElementKind kind, @Nullable LabelExpression expression) {
    if (expression != null) {
      requireLabels(kind, expression);
    }
    List<Integer> positions = new ArrayList<>();
    IntStream.range(0, count(kind))
        .filter(i -> expression == null || matches(labels(kind, i), expression))
        .forEach(positions::add);
    return positions;
  }

  private static boolean matches(List<Label> labels, LabelExpression expression) {
    return switch (expression) {
      case LabelExpression.Name name ->
          labels.stream().anyMatch(label -> label.name().equals(name.name()));
      case LabelExpression.Any any -> !labels.isEmpty();
      case LabelExpression.Not not -> !matches(labels, not.operand());
      case LabelExpression.And and -> matches(labels, and.left()) && matches(labels, and.right());
      case LabelExpression.Or or -> matches(labels, or.left()) || matches(labels, or.right());
    };
  }

  /** Refuses a label that no element table of the kind bears (42704). */
  private void requireLabels(ElementKind kind, LabelExpression expression) {
    switch (expression) {
      case LabelExpression.Name name -> {
        boolean known =
            IntStream.range(0, count(kind)).anyMatch(i -> matches(labels(kind, i), expression));
        if (!known) {
          throw undefinedLabel(kind, name.name(), name.position());
        }
      }
      case LabelExpression.Any any -> {}
      case LabelExpression.Not not -> requireLabels(kind, not.operand());
      case LabelExpression.And and -> {
        requireLabels(kind, and.left());
        requireLabels(kind, and.right());
      }
      case LabelExpression.Or or -> {
        requireLabels(kind, or.left());
        requireLabels(kind, or.right());
      }
    }
  }

  private DatabaseException undefinedLabel(ElementKind kind, String name, SqlParserPos position) {
    String sentence =
        "no "
            + kind.word()
            + " table of property graph "
            + graph.name()
            + " has the label \""
            + name
            + "\"";
    return StatementErrors.at(position, SqlState.UNDEFINED_OBJECT, sentence, null);
  }
}
