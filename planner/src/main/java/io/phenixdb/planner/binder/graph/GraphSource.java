package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.time.PastTable;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.scope.Relations;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Gives a pattern or an algorithm the element tables of its graph.
 *
 * <p>The present state of an indexed graph is read from its tables. Otherwise an {@link
 * ElementQuery} stands for each element table. Joins read these queries like views. For a search
 * they are computed once, into working tables, and the executor builds an adjacency from those. A
 * copy has the negated number of its working table as its table id.
 *
 * @param past the FOR SYSTEM_TIME clause, or null
 */
record GraphSource(
    PropertyGraphDefinition graph, @Nullable PastTable past, SqlNode place, Relations relations) {
  GraphSource {
    // A search reads the graph's index, and scans no table that would make this check.
    for (long tableId : graph.tableIds()) {
      if (relations.context().catalog().table(tableId) instanceof TableDefinition table) {
        relations.requirePopulated(table);
      }
    }
  }

  /** Whether the graph's own index shows the state that is read. */
  boolean isIndexed() {
    return past == null && !graph.unindexed();
  }

  /** The element tables for a pattern of fixed length, with at least some properties. */
  ElementTables forJoins(Predicate<String> properties) {
    if (isIndexed()) {
      return new ElementTables(graph, catalog());
    }
    List<ElementQuery> queries = queries(properties);
    List<Relations.Kept> rows =
        queries.stream()
            .map(query -> new Relations.Kept(relations.define(query.select(false)), 1))
            .toList();
    return tables(queries, rows);
  }

  /** The element tables for a search or an algorithm, with at least some properties. */
  ElementTables forSearch(Predicate<String> properties) {
    if (isIndexed()) {
      return new ElementTables(graph, catalog());
    }
    List<ElementQuery> queries = queries(properties);
    if (queries.isEmpty()) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          "property graph " + graph.name() + " has no element tables to search");
    }
    return tables(queries, queries.stream().map(this::kept).toList());
  }

  private Relations.Kept kept(ElementQuery query) {
    if (relations.keep(query.select(true)) instanceof Relations.Kept rows) {
      return rows;
    }
    throw StatementErrors.unsupported(
        place,
        "property graph "
            + graph.name()
            + " has no index for this search, and cannot be copied in this clause",
        "search it in a query of its own, or in WITH");
  }

  private Catalog catalog() {
    return relations.context().catalog();
  }

  private List<ElementQuery> queries(Predicate<String> properties) {
    if (past != null && graph.tableIds().stream().noneMatch(this::keepsHistory)) {
      throw StatementErrors.at(
          past,
          SqlState.WRONG_OBJECT_TYPE,
          "no table of graph " + graph.name() + " keeps its history",
          "ALTER TABLE ... ADD SYSTEM VERSIONING lets it do so from now on");
    }
    List<ElementQuery.Rows> rows = graph.elementTables().stream().map(this::rows).toList();
    return IntStream.range(0, rows.size())
        .mapToObj(i -> new ElementQuery(graph, i, rows, properties))
        .toList();
  }

  /** As in a view, tables without history are read in their current state. */
  private ElementQuery.Rows rows(ElementTable table) {
    SchemaMember relation = GraphColumns.relation(catalog(), table);
    SqlIdentifier name =
        new SqlIdentifier(Trees.name(relation.name()).names, place.getParserPosition());
    return new ElementQuery.Rows(
        ElementTables.columnsOf(relation, relations.planning()),
        past != null && keepsHistory(relation.id()) ? past.of(name) : name);
  }

  private boolean keepsHistory(long relationId) {
    return catalog().table(relationId) instanceof TableDefinition table
        ? table.versioning() != null
        : catalog().dependencies().bindingsOf(relationId).stream()
            .flatMap(binding -> binding.references().stream())
            .map(Reference::objectId)
            .filter(id ->
                id != relationId && (catalog().table(id) != null || catalog().view(id) != null))
            .distinct()
            .anyMatch(this::keepsHistory);
  }

  private ElementTables tables(List<ElementQuery> queries, List<Relations.Kept> rows) {
    List<TableDefinition> tables = new ArrayList<>();
    List<VertexTable> vertices = new ArrayList<>();
    List<EdgeTable> edges = new ArrayList<>();
    for (int i = 0; i < queries.size(); i++) {
      long id = -rows.get(i).number();
      ElementTable element = queries.get(i).element(id);
      tables.add(
          ElementTables.tableOf(
              id,
              new QualifiedName(graph.name().schema(), element.alias()),
              relations.planning().columns(CopyingShuttle.copy(queries.get(i).select(false)))));
      switch (element) {
        case VertexTable vertex -> vertices.add(vertex);
        case EdgeTable edge -> edges.add(edge);
      }
    }
    return new ElementTables(
        new PropertyGraphDefinition(graph.id(), graph.name(), vertices, edges, "", true, tables),
        tables,
        rows.stream().map(Relations.Kept::rows).toList());
  }
}
