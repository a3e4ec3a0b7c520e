package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.graph.LabelExpression;
import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathGroup;
import io.phenixdb.parser.graph.PathPattern;
import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.parser.graph.PathRows;
import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.binder.graph.PatternLink.PathSearching;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.jspecify.annotations.Nullable;

/** Reads the patterns of a GRAPH_TABLE into variables and links. Used for one GRAPH_TABLE. */
final class PatternReader {
  /** The hop of a vertex that is adjacent to no single edge. */
  static final int NOWHERE = -1;

  private final ElementTables tables;
  private final OuterNames outer;
  private final Map<String, ElementVariable> elements = new LinkedHashMap<>();
  private final Map<String, PathVariable> paths = new LinkedHashMap<>();
  private final List<PatternLink> links = new ArrayList<>();
  private int unnamed;

  PatternReader(ElementTables tables, OuterNames outer) {
    this.tables = tables;
    this.outer = outer;
  }

  GraphPattern read(GraphTable graphTable) {
    List<PathVariable> written =
        SingleRepetitions.paths(graphTable).stream().map(this::readPath).toList();
    for (String path : paths.keySet()) {
      if (elements.containsKey(path)) {
        throw StatementErrors.at(
            graphTable,
            SqlState.SYNTAX_ERROR,
            "variable " + path + " names both a path and an element");
      }
    }
    GraphPattern pattern = new GraphPattern(elements, links, paths, null);
    TablePruning.prune(pattern, tables);
    return graphTable.rows instanceof PathRows rows
        ? new Iterators(pattern, tables).declare(rows, written)
        : pattern;
  }

  private PathVariable readPath(PathPattern pattern) {
    WrittenPath written = WrittenPath.of(pattern);
    List<SqlNode> nodes = written.nodes();
    PathPrefix prefix = written.prefix();
    List<ElementVariable> vertices = new ArrayList<>();
    List<PatternLink> own = new ArrayList<>();
    List<SqlNode> inside = written.decisive();
    ElementVariable left = end(written.first(), inside);
    vertices.add(left);
    boolean whole =
        prefix.isNone()
            ? PatternGroups.readsAcross(nodes)
            : !inside.isEmpty()
                || nodes.size() > 3
                || nodes.stream().anyMatch(PathGroup.class::isInstance);
    if (whole) {
      ElementVariable right = end(written.last(), inside);
      List<SqlNode> inner = nodes.subList(1, nodes.size() - 1);
      own.add(shapeLink(pattern, new Inner(inner, inside), left, right, prefix));
      vertices.add(right);
    }
    for (int i = 1; !whole && i < nodes.size(); i += 2) {
      ElementVariable right = vertex((NodePattern) nodes.get(i + 1));
      own.add(
          nodes.get(i) instanceof EdgePattern edge && !isPattern(edge, prefix)
              ? link(edge, left, right, prefix)
              : shapeLink(
                  nodes.get(i),
                  new Inner(nodes.subList(i, i + 1), List.of()),
                  left,
                  right,
                  prefix));
      vertices.add(right);
      left = right;
    }
    for (SqlNode condition : written.conditions()) {
      if (!inside.contains(condition)) {
        vertices.getFirst().conditions.add(condition); // asked of the joined rows
      }
    }
    List<ElementVariable> edges = own.stream().map(PatternLink::edge).toList();
    PathVariable path = new PathVariable(vertices, edges, own);
    written.names().forEach(name -> name(name, path));
    return path;
  }

  /** Notes the name of a path or of a part of one. */
  void name(SqlIdentifier variable, PathVariable path) {
    if (paths.put(variable.getSimple(), path) != null) {
      throw StatementErrors.at(
          variable,
          SqlState.SYNTAX_ERROR,
          "path variable " + variable.getSimple() + " is specified more than once");
    }
  }

  /** What stands between the ends of a path, and the conditions around all of it. */
  private record Inner(List<SqlNode> nodes, List<SqlNode> conditions) {}

  /**
   * Whether an edge needs the search for patterns of several edges: one edge under a prefix, which
   * stands for itself, and a quantified one whose condition reads anything else.
   */
  private boolean isPattern(EdgePattern edge, PathPrefix prefix) {
    if (edge.quantifier.isOnce()) {
      return !prefix.isNone();
    }
    SqlNode where = edge.where;
    return where != null
        && (outer.areIn(where, name(edge.variable)::equals) || PreviousEdges.areIn(where));
  }

  /** Whether a condition may read an outer query, or an element that has not been read yet. */
  boolean readsOutside(SqlNode condition) {
    return outer.areIn(condition, elements::containsKey);
  }

  private static String name(@Nullable SqlIdentifier variable) {
    return variable == null ? "" : CatalogNames.last(variable);
  }

  /** An end of a path, without those of its conditions that are asked inside the path. */
  private ElementVariable end(NodePattern node, List<SqlNode> inside) {
    SqlNode where = node.where;
    if (where == null || inside.isEmpty()) {
      return vertex(node);
    }
    List<SqlNode> own =
        PathConditions.conjuncts(where).stream()
            .filter(condition -> !inside.contains(condition))
            .toList();
    return vertex(
        new NodePattern(
            node.getParserPosition(),
            node.variable,
            node.label,
            own.isEmpty() ? null : new Names(where.getParserPosition()).and(own)));
  }

  private ElementVariable vertex(NodePattern node) {
    return element(
        new Written(ElementKind.VERTEX, false, node.variable, node.label, node.where, node));
  }

  private PatternLink link(
      EdgePattern edge, ElementVariable left, ElementVariable right, PathPrefix prefix) {
    PathSearching path =
        prefix.isNone() && edge.quantifier.isOnce()
            ? null
            : searching(prefix, edge.quantifier, edge, null, edge.cost);
    if (path == null && edge.cost != null) {
      throw StatementErrors.unsupported(
          edge.cost,
          "the COST of an edge outside a path search is not supported",
          "write ANY CHEAPEST before the pattern, or read the edge's property");
    }
    ElementVariable variable =
        element(
            new Written(
                ElementKind.EDGE, path != null, edge.variable, edge.label, edge.where, edge));
    PatternLink link =
        new PatternLink(variable, left, right, direction(edge), path, edge, links.size());
    links.add(link);
    return link;
  }

  /** A path of several edges that is searched as a whole. */
  private PatternLink shapeLink(
      SqlNode place, Inner inner, ElementVariable left, ElementVariable right, PathPrefix prefix) {
    ElementVariable path =
        new ElementVariable("$path" + links.size(), ElementKind.EDGE, true, List.of());
    elements.put(path.name, path);
    PathShape shape =
        new PathShapeReader(this, path, left, right).read(inner.nodes(), inner.conditions());
    Set<Integer> edgeTables = new TreeSet<>();
    shape.hops().forEach(hop -> edgeTables.addAll(hop.edge().tables));
    path.labelled = List.copyOf(edgeTables);
    path.tables = path.labelled;
    Set<EdgeFilter.Direction> directions = new HashSet<>();
    shape.hops().forEach(hop -> directions.add(hop.direction()));
    EdgeFilter.Direction direction =
        directions.size() == 1 ? directions.iterator().next() : EdgeFilter.Direction.ANY;
    PathSearching searching = searching(prefix, PathShapeReader.length(shape), place, shape, null);
    PatternLink link =
        new PatternLink(path, left, right, direction, searching, place, links.size());
    links.add(link);
    return link;
  }

  private static PathSearching searching(
      PathPrefix prefix,
      Quantifier quantifier,
      SqlNode place,
      @Nullable PathShape shape,
      @Nullable SqlNode cost) {
    if (quantifier.isUnbounded()
        && prefix.search() == PathPrefix.Search.ALL
        && prefix.mode() == PathPrefix.Mode.WALK) {
      throw StatementErrors.at(
          place,
          SqlState.SYNTAX_ERROR,
          "an unbounded quantifier needs a path mode or a path search prefix, or it matches"
              + " endlessly many paths",
          "write TRAIL, ACYCLIC, SIMPLE, ANY or ANY SHORTEST before the pattern, or an upper"
              + " bound");
    }
    PathSearch.Selector selector =
        switch (prefix.search()) {
          case ALL -> PathSearch.Selector.ALL;
          case ANY -> prefix.count() == null ? PathSearch.Selector.ANY : PathSearch.Selector.ANY_K;
          case ANY_SHORTEST -> PathSearch.Selector.ANY_SHORTEST;
          case ALL_SHORTEST -> PathSearch.Selector.ALL_SHORTEST;
          case SHORTEST -> PathSearch.Selector.SHORTEST_K;
          case ANY_CHEAPEST, CHEAPEST -> PathSearch.Selector.CHEAPEST_K;
        };
    PathSearching searching =
        new PathSearching(
            quantifier,
            selector,
            count(prefix.count()),
            PathSearch.Mode.valueOf(prefix.mode().name()),
            shape,
            cost,
            new PathDemands());
    if (selector == PathSearch.Selector.CHEAPEST_K && !searching.hasCosts()) {
      throw StatementErrors.at(
          place,
          SqlState.SYNTAX_ERROR,
          "a cheapest path needs the COST of an edge",
          "write it inside the edge: -[e IS road COST e.km]->");
    }
    return searching;
  }

  private static int count(@Nullable SqlNode node) {
    if (node == null) {
      return 1;
    }
    if (!(node instanceof SqlNumericLiteral literal)) {
      throw StatementErrors.unsupported(
          node, "the number of paths cannot be a parameter", "write the number");
    }
    BigDecimal value = literal.bigDecimalValue();
    if (value == null
        || !literal.isInteger()
        || value.signum() <= 0
        || value.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) > 0) {
      throw StatementErrors.at(
          node, SqlState.INVALID_ARGUMENT, "the number of paths must be at least 1: " + node);
    }
    return value.intValueExact();
  }

  /** Edges of a table have a direction; an undirected pattern leaves it out of account. */
  static EdgeFilter.Direction direction(EdgePattern edge) {
    return switch (edge.direction) {
      case RIGHT, UNDIRECTED_OR_RIGHT -> EdgeFilter.Direction.OUT;
      case LEFT, LEFT_OR_UNDIRECTED -> EdgeFilter.Direction.IN;
      case ANY, LEFT_OR_RIGHT, UNDIRECTED -> EdgeFilter.Direction.ANY;
    };
  }

  /**
   * An element as the text has it.
   *
   * @param group whether it is repeated
   * @param place where errors point to
   */
  record Written(
      ElementKind kind,
      boolean group,
      @Nullable SqlIdentifier variable,
      @Nullable LabelExpression label,
      @Nullable SqlNode where,
      SqlNode place) {

    /** The same without its name and its condition. */
    Written unnamed() {
      return new Written(kind, group, null, label, null, place);
    }
  }

  /** The element of a name that was read before, or null. */
  @Nullable ElementVariable known(@Nullable SqlIdentifier variable) {
    return variable == null ? null : known(CatalogNames.last(variable));
  }

  /** The element of a name that was read before, or null. */
  @Nullable ElementVariable known(String name) {
    return elements.get(name);
  }

  /** The variable of an element: a new one, or that of an element which joins know already. */
  ElementVariable element(Written written) {
    List<Integer> labelled = tables.matching(written.kind(), written.label());
    SqlIdentifier variable = written.variable();
    String name =
        variable == null
            ? (written.kind() == ElementKind.VERTEX ? "$v" : "$e") + unnamed++
            : CatalogNames.last(variable);
    ElementVariable element = elements.get(name);
    if (element == null) {
      element = new ElementVariable(name, written.kind(), written.group(), labelled);
      elements.put(name, element);
    } else {
      requireAlike(element, written);
      if (element.group) {
        throw repeatedElsewhere(element, written.place());
      }
      if (element.member != null) {
        throw StatementErrors.unsupported(
            written.place(),
            "variable "
                + name
                + " inside a path that is searched as a whole cannot be used outside",
            "give it another name here, or make it an end of the path");
      }
      narrow(element, labelled);
    }
    if (written.where() != null) {
      element.conditions.add(written.where());
    }
    return element;
  }

  /** The hidden variable for an edge of the previous repetition. */
  ElementVariable previous(ElementVariable edge) {
    ElementVariable previous =
        elements.computeIfAbsent(
            "PREV(" + edge.name + ")",
            name -> new ElementVariable(name, edge.kind, true, edge.labelled));
    previous.previousOf = edge;
    return previous;
  }

  /** Leaves to an element the tables that other labels allow, too. */
  void narrow(ElementVariable element, List<Integer> labelled) {
    List<Integer> both = new ArrayList<>(element.labelled);
    both.retainAll(labelled);
    element.labelled = both;
    element.tables = both;
  }

  /** Refuses a name for a vertex and an edge, or for one element and for many (42601). */
  void requireAlike(ElementVariable element, Written written) {
    if (element.kind != written.kind()) {
      throw StatementErrors.at(
          written.place(),
          SqlState.SYNTAX_ERROR,
          "variable " + element.name + " names both a vertex and an edge");
    }
    if (element.group != written.group()) {
      throw repeatedElsewhere(element, written.place());
    }
  }

  /** A variable of a quantified pattern stands in another place, too. */
  static RuntimeException repeatedElsewhere(ElementVariable element, SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.SYNTAX_ERROR,
        "variable " + element.name + " of a quantified pattern cannot be used outside of it");
  }

  /** The direction of an edge pattern that is read from its other end. */
  static EdgeFilter.Direction turned(EdgeFilter.Direction direction) {
    return switch (direction) {
      case OUT -> EdgeFilter.Direction.IN;
      case IN -> EdgeFilter.Direction.OUT;
      case ANY -> EdgeFilter.Direction.ANY;
    };
  }

  /** The direction in which a search follows edges that a link names. */
  static boolean follows(EdgeFilter.Direction direction, boolean outgoing) {
    return switch (direction) {
      case OUT -> outgoing;
      case IN -> !outgoing;
      case ANY -> true;
    };
  }
}
