package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.graph.PatternLink.PathSearching;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.KeyEquality;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Builds the FROM clause of one binding: inner joins on keys, in the order of the pattern. Used
 * once.
 */
final class JoinBlock {
  /** The alias of the columns that conditions inside paths read of outer queries. */
  static final String OUTER = "$outer";

  private static final String GIVEN = "$given";

  private final PatternContext context;
  private final GraphPattern pattern;
  private final ElementTables tables;
  private final Binding binding;
  private final StepBinder steps;

  private final SqlParserPos position;
  private final Names names;
  private final Set<ElementVariable> bound = new HashSet<>();
  private final List<SqlNode> conditions = new ArrayList<>();
  private @Nullable SqlNode from;

  JoinBlock(PatternContext context, Binding binding, StepBinder steps, SqlParserPos position) {
    this.context = context;
    this.pattern = context.pattern();
    this.tables = context.tables();
    this.binding = binding;
    this.steps = steps;

    this.position = position;
    this.names = new Names(position);
  }

  /** The FROM clause. */
  SqlNode build() {
    addGiven();
    List<PatternLink> open = new ArrayList<>(pattern.links());
    while (bound.size() < boundAtEnd()) {
      addVertex(
          pattern.vertices().stream()
              .filter(each -> !bound.contains(each))
              .findFirst()
              .orElseThrow(),
          List.of());
      boolean grown = true;
      while (grown) {
        grown = false;
        for (PatternLink link : List.copyOf(open)) {
          if (bound.contains(link.left()) || bound.contains(link.right())) {
            addLink(link);
            open.remove(link);
            grown = true;
            break;
          }
        }
      }
    }
    return requireNonNull(from);
  }

  /** The columns of outer tables that conditions inside paths read, as one row. */
  private void addGiven() {
    List<SqlNode> columns = new ArrayList<>();
    for (PatternLink link : pattern.links()) {
      List<RexInputRef> given = link.path() == null ? List.of() : steps.given(link);
      for (int i = 0; i < given.size(); i++) {
        columns.add(names.as(names.name(OUTER, outer(given.get(i))), given(link, i)));
      }
    }
    if (!columns.isEmpty()) {
      SqlNode row = Selects.of(position, new SqlNodeList(columns, position), null, null);
      join(names.as(SqlStdOperatorTable.LATERAL.createCall(position, row), GIVEN), List.of());
    }
  }

  /** The name of a column of an outer query in {@link #OUTER}. */
  static String outer(RexInputRef column) {
    return "column" + column.getIndex();
  }

  private static String given(PatternLink link, int column) {
    return link.pathAlias() + PathExpandFunction.given(column);
  }

  /** Conditions that found no join to stand in. */
  List<SqlNode> conditions() {
    return conditions;
  }

  private int boundAtEnd() {
    return (int) pattern.elements().values().stream().filter(ElementVariable::isJoined).count();
  }

  private void addVertex(ElementVariable vertex, List<SqlNode> on) {
    bound.add(vertex);
    join(context.table(vertex, binding.table(vertex), names), on);
  }

  private void addLink(PatternLink link) {
    if (link.path() == null) {
      addEdge(link);
    } else {
      addPath(link);
    }
  }

  private void addEdge(PatternLink link) {
    boolean outgoing = binding.isOutgoing(link);
    int position = binding.table(link.edge());
    EdgeTable edge = tables.edge(position);
    TableDefinition table = tables.table(ElementKind.EDGE, position);
    List<Integer> leftColumns = outgoing ? edge.sourceColumns() : edge.destinationColumns();
    List<Integer> rightColumns = outgoing ? edge.destinationColumns() : edge.sourceColumns();
    boolean leftBound = bound.contains(link.left());
    boolean rightBound = bound.contains(link.right());
    List<SqlNode> left = equal(end(link, table, leftColumns, link.left()), key(link.left()));
    List<SqlNode> right = equal(end(link, table, rightColumns, link.right()), key(link.right()));
    boolean loop = link.left() == link.right();
    if (bound.add(link.edge())) {
      List<SqlNode> on = new ArrayList<>();
      if (leftBound) {
        on.addAll(left);
      }
      if (rightBound) {
        on.addAll(right);
      }
      join(context.table(link.edge(), position, names), on);
    } else {
      conditions.addAll(leftBound ? left : List.of());
      conditions.addAll(rightBound ? right : List.of());
    }
    if (!leftBound && !loop) {
      addVertex(link.left(), equal(key(link.left()), end(link, table, leftColumns, link.left())));
    }
    if (!rightBound && !loop) {
      addVertex(
          link.right(), equal(key(link.right()), end(link, table, rightColumns, link.right())));
    }
    if (!outgoing && PatternReader.follows(link.direction(), true) && isLoopTable(edge)) {
      conditions.add(notLoop(link, table, leftColumns, rightColumns));
    }
  }

  private static boolean isLoopTable(EdgeTable edge) {
    return edge.sourceVertexTable() == edge.destinationVertexTable();
  }

  /** In either direction an edge from a vertex to itself counts once: as outgoing. */
  private SqlNode notLoop(
      PatternLink link, TableDefinition table, List<Integer> left, List<Integer> right) {
    List<SqlNode> equal =
        equal(end(link, table, left, link.left()), end(link, table, right, link.right()));
    return equal.size() == 1
        ? SqlStdOperatorTable.NOT_EQUALS.createCall(
            position, ((SqlCall) equal.getFirst()).getOperandList())
        : SqlStdOperatorTable.NOT.createCall(position, names.and(equal));
  }

  private List<SqlNode> equal(List<SqlNode> left, List<SqlNode> right) {
    return IntStream.range(0, left.size())
        .mapToObj(i -> names.equal(left.get(i), right.get(i)))
        .toList();
  }

  /** The columns by which an edge names a vertex. */
  private List<SqlNode> end(
      PatternLink link, TableDefinition edge, List<Integer> columns, ElementVariable vertex) {
    List<ColumnDefinition> key = keyColumns(vertex);
    return IntStream.range(0, columns.size())
        .mapToObj(i ->
            KeyEquality.referring(
                names.column(link.edge().name, edge, columns.get(i)),
                edge.columns().get(columns.get(i)),
                key.get(i)))
        .toList();
  }

  private List<ColumnDefinition> keyColumns(ElementVariable vertex) {
    int position = binding.table(vertex);
    TableDefinition table = tables.table(ElementKind.VERTEX, position);
    return tables.key(ElementKind.VERTEX, position).stream().map(table.columns()::get).toList();
  }

  private List<SqlNode> key(ElementVariable vertex) {
    return keyColumns(vertex).stream()
        .<SqlNode>map(column -> names.name(vertex.name, column.name()))
        .toList();
  }

  /** A key column, for a comparison with a path's key. That is spelled as in the vertex's row. */
  private SqlNode spelledKey(ElementVariable vertex, ColumnDefinition column) {
    return KeyEquality.bytewise(names.name(vertex.name, column.name()), column);
  }

  private void addPath(PatternLink link) {
    PathSearching search = requireNonNull(link.path());
    for (boolean reverse : new boolean[] {false, true}) {
      ElementVariable start = reverse ? link.right() : link.left();
      if (!steps.searches(link, !reverse) && !bound.contains(start)) {
        addVertex(start, List.of()); // the only end that a search can begin at
      }
    }
    Map<ElementVariable, List<SqlNode>> members = members(link, search.demands());
    PathExpandFunction function =
        steps.function(link, binding.table(link.left()), binding.table(link.right()));
    List<SqlNode> on = new ArrayList<>();
    if (bound.contains(link.left())) {
      on.addAll(pathEnd(link, link.left(), true, false));
    }
    if (bound.contains(link.right())) {
      on.addAll(pathEnd(link, link.right(), false, false));
    }
    for (int i = 0; i < function.columns().given().size(); i++) {
      on.add(
          names.equal(
              names.name(link.pathAlias(), PathExpandFunction.given(i)),
              names.name(GIVEN, given(link, i))));
    }
    join(names.as(function.table(position, List.of()), link.pathAlias()), on);
    if (!bound.contains(link.left())) {
      addVertex(link.left(), pathEnd(link, link.left(), true, true));
    }
    if (!bound.contains(link.right())) {
      addVertex(link.right(), pathEnd(link, link.right(), false, true));
    }
    members.forEach((member, condition) ->
        join(context.table(member, member.tables.getFirst(), names), condition));
  }

  /** The vertices and edges inside a path that are read, with what the path tells of them. */
  private Map<ElementVariable, List<SqlNode>> members(PatternLink link, PathDemands demands) {
    Map<ElementVariable, List<SqlNode>> members = new LinkedHashMap<>();
    for (ElementVariable element : pattern.elements().values()) {
      PathMember member = element.member;
      if (element.demanded && member != null && member.path() == link.edge()) {
        members.put(element, memberKey(link, demands, element, member));
      }
    }
    return members;
  }

  private List<SqlNode> memberKey(
      PatternLink link, PathDemands demands, ElementVariable element, PathMember member) {
    if (element.kind == ElementKind.EDGE) {
      String column = demands.column(new PathOutput.EdgeRow(member.hop()));
      return List.of(
          names.equal(
              names.name(element.name, HiddenColumns.ROW_ID),
              names.name(link.pathAlias(), column)));
    }
    int table = element.tables.getFirst();
    TableDefinition definition = tables.table(ElementKind.VERTEX, table);
    List<Integer> key = tables.key(ElementKind.VERTEX, table);
    List<SqlNode> on = new ArrayList<>();
    for (int i = 0; i < key.size(); i++) {
      DataType type = definition.columns().get(key.get(i)).type();
      String column =
          demands.column(new PathOutput.VertexKey(member.place(), member.hop(), table, i, type));
      on.add(
          names.equal(
              spelledKey(element, definition.columns().get(key.get(i))),
              names.name(link.pathAlias(), column)));
    }
    return on;
  }

  private List<SqlNode> pathEnd(
      PatternLink link, ElementVariable vertex, boolean source, boolean vertexFirst) {
    List<SqlNode> result = new ArrayList<>();
    List<SqlNode> key = keyColumns(vertex).stream().map(each -> spelledKey(vertex, each)).toList();
    for (int i = 0; i < key.size(); i++) {
      SqlNode end =
          names.name(
              link.pathAlias(),
              source ? PathExpandFunction.source(i) : PathExpandFunction.destination(i));
      result.add(vertexFirst ? names.equal(key.get(i), end) : names.equal(end, key.get(i)));
    }
    return result;
  }

  private void join(SqlNode item, List<SqlNode> on) {
    if (from == null) {
      from = item;
      conditions.addAll(on);
      return;
    }
    boolean cross = on.isEmpty();
    from =
        SelectBuilder.joined(
            from, cross ? JoinType.CROSS : JoinType.INNER, item, cross ? null : names.and(on));
  }
}
