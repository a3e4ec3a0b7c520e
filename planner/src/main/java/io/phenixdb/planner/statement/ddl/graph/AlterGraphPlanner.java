package io.phenixdb.planner.statement.ddl.graph;

import io.phenixdb.parser.graph.AlterElementTable;
import io.phenixdb.parser.graph.AlterPropertyGraph;
import io.phenixdb.parser.graph.EdgeTable;
import io.phenixdb.parser.graph.VertexTable;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.definition.ResolvedText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans ALTER PROPERTY GRAPH. The syntax of the current definition is changed and checked like that
 * of a new graph.
 */
public record AlterGraphPlanner(DdlScope scope) {
  private static final String TITLE = "ALTER PROPERTY GRAPH";

  /** Plans a change to the element tables or the name of a graph. */
  public Command plan(AlterPropertyGraph statement) {
    if (!(scope.names().find(statement.name, scope.catalog()::graph)
        instanceof PropertyGraphDefinition graph)) {
      return missing(statement.name, statement.ifExists);
    }
    GraphSyntax now = new GraphSyntax(graph, scope.catalog());
    List<VertexTable> vertices = new ArrayList<>(now.vertexTables());
    List<EdgeTable> edges = new ArrayList<>(now.edgeTables());
    switch (statement.action) {
      case ADD -> {
        statement.vertices.forEach(node -> vertices.add((VertexTable) node));
        statement.edges.forEach(node -> edges.add((EdgeTable) node));
      }
      case DROP_EDGE_TABLES -> {
        Set<String> dropped = aliases(statement, graph.edgeTables(), "edge table");
        edges.removeIf(edge -> dropped.contains(alias(edge.element)));
      }
      case DROP_VERTEX_TABLES -> {
        Set<String> dropped = aliases(statement, graph.vertexTables(), "vertex table");
        vertices.removeIf(vertex -> dropped.contains(alias(vertex)));
        if (vertices.isEmpty()) {
          throw StatementErrors.at(
              statement.names().getFirst(),
              SqlState.INVALID_OBJECT_DEFINITION,
              "the last vertex table of a graph cannot be dropped",
              "drop the graph instead");
        }
        edges.removeIf(edge -> cascadesTo(edge, dropped, statement));
      }
      case RENAME, SET_SCHEMA -> {
        return rename(statement, graph);
      }
    }
    return replaced(statement, graph, new Elements(vertices, edges));
  }

  /** Plans a change to the labels of an element table. */
  public Command plan(AlterElementTable statement) {
    if (!(scope.names().find(statement.graph, scope.catalog()::graph)
        instanceof PropertyGraphDefinition graph)) {
      return missing(statement.graph, statement.ifExists);
    }
    GraphSyntax now = new GraphSyntax(graph, scope.catalog());
    List<VertexTable> vertices = new ArrayList<>(now.vertexTables());
    List<EdgeTable> edges = new ArrayList<>(now.edgeTables());
    LabelEdit edit = new LabelEdit(statement);
    if (statement.isEdge()) {
      int position = position(statement.alias, graph.edgeTables(), "edge table");
      EdgeTable old = edges.get(position);
      edges.set(
          position,
          new EdgeTable(
              old.getParserPosition(),
              edit.of(old.element),
              old.source,
              old.destination,
              old.options));
    } else {
      int position = position(statement.alias, graph.vertexTables(), "vertex table");
      vertices.set(position, edit.of(vertices.get(position)));
    }
    return replaced(statement, graph, new Elements(vertices, edges));
  }

  private static Command missing(SqlIdentifier name, boolean ifExists) {
    String text = "property graph \"" + CatalogNames.text(name) + "\" does not exist";
    if (ifExists) {
      return DdlScope.skipped(TITLE, text);
    }
    throw StatementErrors.at(name, SqlState.UNDEFINED_OBJECT, text);
  }

  private record Elements(List<VertexTable> vertices, List<EdgeTable> edges) {}

  private Command replaced(SqlNode statement, PropertyGraphDefinition old, Elements elements) {
    GraphPlanner planner = new GraphPlanner(scope);
    PropertyGraphDefinition graph =
        planner.define(old.name(), old, elements.vertices(), elements.edges());
    if (statement instanceof AlterElementTable alter) {
      new LabelEdit(alter).requireOneValueEach(old, graph);
    }
    return new Command.ChangeCatalog(
        TITLE,
        withDependents(statement, old, new CatalogChange.CreateGraph(graph, true)),
        old.unindexed() ? null : planner.notice());
  }

  /**
   * Definitions that use the graph are bound again. Those that lose an element table, a label or a
   * property are dropped, with CASCADE.
   */
  private List<CatalogChange> withDependents(
      SqlNode statement, PropertyGraphDefinition old, CatalogChange change) {
    Catalog after = scope.catalog().after(List.of(change));
    Set<StoredText> broken = new LinkedHashSet<>();
    List<Binding> bindings = new ArrayList<>();
    for (StoredText text : scope.definitions().dependents(Reference.to(old.id()))) {
      if (scope.definitions().in(after).tryResolve(text) instanceof ResolvedText resolved) {
        Stream.ofNullable(after.binding(text.ownerId(), text.sql()))
            .forEach(_ -> bindings.add(resolved.binding()));
      } else if (scope.definitions().tryResolve(text) != null) {
        broken.add(text);
      }
    }
    List<CatalogChange> changes = new ArrayList<>();
    DropSet drops =
        new DropSet(
            scope,
            statement instanceof AlterElementTable alter
                ? alter.cascade
                : ((AlterPropertyGraph) statement).cascade);
    drops.addDependents(
        Reference.to(old.id()), "a part of property graph " + old.name(), broken::contains);
    changes.addAll(drops.changes(statement));
    changes.add(change);
    if (!bindings.isEmpty()) {
      changes.add(new CatalogChange.Bind(bindings));
    }
    return changes;
  }

  /** Whether an edge table is dropped with some vertex tables; 2BP01 without CASCADE. */
  private static boolean cascadesTo(
      EdgeTable edge, Set<String> dropped, AlterPropertyGraph statement) {
    boolean refers =
        dropped.contains(CatalogNames.last(edge.source.vertexTable))
            || dropped.contains(CatalogNames.last(edge.destination.vertexTable));
    if (refers && !statement.cascade) {
      throw StatementErrors.at(
          statement.names().getFirst(),
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "edge table \"" + alias(edge.element) + "\" begins or ends there",
          "drop it first, or add CASCADE");
    }
    return refers;
  }

  private static Set<String> aliases(
      AlterPropertyGraph statement,
      List<? extends PropertyGraphDefinition.ElementTable> tables,
      String kind) {
    return statement.names().stream()
        .map(name -> tables.get(position(name, tables, kind)).alias())
        .collect(Collectors.toSet());
  }

  private static int position(
      SqlIdentifier alias,
      List<? extends PropertyGraphDefinition.ElementTable> tables,
      String kind) {
    return IntStream.range(0, tables.size())
        .filter(i -> tables.get(i).alias().equals(CatalogNames.last(alias)))
        .findFirst()
        .orElseThrow(() ->
            StatementErrors.at(
                alias,
                SqlState.UNDEFINED_OBJECT,
                "\"" + CatalogNames.text(alias) + "\" is no " + kind + " of the graph"));
  }

  private static String alias(VertexTable element) {
    return CatalogNames.last(Objects.requireNonNull(element.alias));
  }

  /** The graph keeps its id, so its privileges stay and the definitions that use it follow. */
  private Command rename(AlterPropertyGraph statement, PropertyGraphDefinition graph) {
    SqlIdentifier written = statement.names().getFirst();
    boolean moves = statement.action == AlterPropertyGraph.Action.SET_SCHEMA;
    QualifiedName name =
        moves
            ? scope.movedTo(written, graph.name())
            : new QualifiedName(graph.name().schema(), CatalogNames.last(written));
    scope.requireFree(written, name);
    PropertyGraphDefinition renamed =
        graph.with(name, new GraphText(scope.catalog()).of(graph.with(name, "")));
    // The file of an index belongs to its schema, so a graph that moves gets a new one.
    return moves
        ? scope.inStages(
            TITLE, List.of(_ -> stored(renamed), now -> stored(renamed.withId(now.newId()))))
        : stored(renamed);
  }

  private static Command stored(PropertyGraphDefinition graph) {
    return DdlScope.changed(TITLE, List.of(new CatalogChange.CreateGraph(graph, true)));
  }
}
