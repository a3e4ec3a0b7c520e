package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.binder.graph.PatternLink.PathSearching;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Turns the single edges of a pattern that fit several tables or directions into paths of one edge.
 * One search follows all of them, whereas joins are needed for each combination.
 *
 * @param context has the pattern with those paths
 * @param links the path for each such edge of the written pattern
 */
record SearchedEdges(PatternContext context, Map<ElementVariable, PatternLink> links) {
  /** More joins than this take longer to plan than a search from a few vertices takes to run. */
  private static final int FEW_BINDINGS = 16;

  /** The pattern with paths in place of those edges, if the context asks for them. */
  static SearchedEdges of(PatternContext context) {
    GraphPattern pattern = context.pattern();
    Map<String, ElementVariable> elements = new LinkedHashMap<>(pattern.elements());
    Map<ElementVariable, PatternLink> searched = new HashMap<>();
    List<PatternLink> links = new ArrayList<>();
    for (PatternLink link : pattern.links()) {
      if (context.searchesEdges() && isAmbiguous(link) && isOnlyUse(link, pattern)) {
        PatternLink path = asPath(link);
        elements.put(link.edge().name, path.edge());
        searched.put(link.edge(), path);
      }
      links.add(searched.getOrDefault(link.edge(), link));
    }
    return new SearchedEdges(
        new PatternContext(
            context.binder(),
            context.selects(),
            context.outer(),
            new GraphPattern(elements, links, pattern.paths(), pattern.iteration()),
            context.tables(),
            false),
        searched);
  }

  private static boolean isAmbiguous(PatternLink link) {
    return link.path() == null
        && (link.edge().tables.size() > 1 || link.direction() == EdgeFilter.Direction.ANY);
  }

  private static boolean isOnlyUse(PatternLink link, GraphPattern pattern) {
    return pattern.links().stream().filter(other -> other.edge().equals(link.edge())).count() == 1;
  }

  private static PatternLink asPath(PatternLink link) {
    PathSearching search =
        new PathSearching(
            new Quantifier(1, 1),
            PathSearch.Selector.ALL,
            1,
            PathSearch.Mode.WALK,
            null,
            null,
            new PathDemands());
    return new PatternLink(
        new ElementVariable(link.edge().name, ElementKind.EDGE, true, link.edge().tables),
        link.left(),
        link.right(),
        link.direction(),
        search,
        link.place(),
        link.index());
  }

  /**
   * Whether a pattern has too many combinations for joins. A tree of edges from vertices given by a
   * key is searched from fewer on. Other patterns may be counted or intersected, which takes joins.
   *
   * @param where the condition after the patterns
   * @param isIndexed false if a search would have to copy the graph first
   */
  static boolean areBetter(
      GraphPattern pattern, ElementTables tables, @Nullable SqlNode where, boolean isIndexed) {
    if (pattern.links().stream().noneMatch(SearchedEdges::isAmbiguous)) {
      return false;
    }
    int bindings = Binding.all(pattern, tables, Matches.MAX_BINDINGS).size();
    return bindings > Matches.MAX_BINDINGS
        || (bindings > FEW_BINDINGS
            && isIndexed
            && pattern.links().size() < pattern.vertices().size()
            && Stream.concat(
                    pattern.vertices().stream().flatMap(vertex -> vertex.conditions.stream()),
                    Stream.ofNullable(where))
                .flatMap(condition -> PathConditions.conjuncts(condition).stream())
                .anyMatch(conjunct -> givesKey(conjunct, pattern, tables)));
  }

  private static boolean givesKey(SqlNode conjunct, GraphPattern pattern, ElementTables tables) {
    List<SqlIdentifier> read =
        Calls.names(conjunct).stream()
            .filter(name -> pattern.element(name.names.getFirst()) != null)
            .toList();
    return read.size() == 1
        && conjunct instanceof SqlCall call
        && call.isA(EnumSet.of(SqlKind.EQUALS, SqlKind.IN, SqlKind.SOME))
        && call.getOperandList().contains(read.getFirst())
        && pattern.element(read.getFirst().names.getFirst()) instanceof ElementVariable vertex
        && vertex.kind == ElementKind.VERTEX
        && vertex.tables.stream()
            .anyMatch(table -> isInKey(tables, table, read.getFirst().names.getLast()));
  }

  private static boolean isInKey(ElementTables tables, int table, String name) {
    return tables.property(ElementKind.VERTEX, table, name) instanceof Property property
        && tables.table(ElementKind.VERTEX, table).keys().stream()
            .anyMatch(key -> key.columns().getLast() == property.column());
  }

  /** The column of a path that has a value of its edge; null for any other value. */
  @Nullable SqlNode column(PatternValue value) {
    if (value.element() == null || !(links.get(value.element()) instanceof PatternLink link)) {
      return null;
    }
    PathOutput only =
        new PathOutput.Aggregate(
            AggregateFunction.ANY_VALUE,
            false,
            PathOutput.Place.EDGE,
            Set.of(0),
            ElementExpression.inTables(context, value),
            null,
            value.type());
    return Trees.name(link.pathAlias(), requireNonNull(link.path()).demands().column(only));
  }
}
