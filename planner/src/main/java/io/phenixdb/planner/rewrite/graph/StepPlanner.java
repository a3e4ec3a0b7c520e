package io.phenixdb.planner.rewrite.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.rewrite.graph.PatternLink.PathSearching;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans what a quantified edge follows: its edge tables, each with the condition of the pattern
 * over the table's columns. A condition is planned once an edge table, whatever the number of
 * bindings.
 */
final class StepPlanner {
  private final GraphPattern pattern;
  private final ElementTables tables;
  private final QueryPlanning queries;
  private final OuterColumns outer;
  private final Map<PatternLink, Planned> planned = new HashMap<>();

  /** Calls are planned once, whatever the number of bindings: by identity. */
  private final Map<SqlCall, GroupAggregates.Found> aggregates = new IdentityHashMap<>();

  private record Planned(
      List<PathSpecification.Step> steps, @Nullable PathAutomaton automaton, GivenColumns given) {}

  StepPlanner(GraphPattern pattern, ElementTables tables, OuterColumns outer) {
    this.pattern = pattern;
    this.tables = tables;
    this.outer = outer;
    this.queries = outer.queries();
  }

  /** The table function of a link between two vertex tables. */
  PathExpandFunction function(PatternLink link, int startTable, int endTable) {
    PathSearching search = requireNonNull(link.path());
    Planned path = planned.computeIfAbsent(link, this::plan);
    PathSpecification specification =
        new PathSpecification(
            path.steps(),
            link.direction(),
            startTable,
            endTable,
            search.quantifier().minimum(),
            search.quantifier().isUnbounded()
                ? PathSearch.UNBOUNDED
                : search.quantifier().maximum(),
            search.selector(),
            search.count(),
            search.mode(),
            path.automaton(),
            search.demands().outputs());
    return new PathExpandFunction(
        tables.graph(),
        specification,
        new PathExpandFunction.Columns(
            keyTypes(startTable), keyTypes(endTable), path.given().types()));
  }

  private List<DataType> keyTypes(int vertexTable) {
    TableDefinition table = tables.table(ElementKind.VERTEX, vertexTable);
    return tables.key(ElementKind.VERTEX, vertexTable).stream()
        .map(column -> table.columns().get(column).type())
        .toList();
  }

  private Planned plan(PatternLink link) {
    PathSearching search = requireNonNull(link.path());
    PathShape shape = search.shape();
    if (shape == null && anyVertexIsSecured()) {
      shape = shapeOf(link, search);
    }
    if (shape == null) {
      return new Planned(
          steps(link.edge(), search.cost(), link.place()), null, new GivenColumns(outer));
    }
    List<PathSpecification.Step> steps = new ArrayList<>();
    Map<Integer, List<Integer>> stepsOfHop = new HashMap<>();
    for (PathShape.Hop hop : shape.hops()) {
      List<Integer> positions = new ArrayList<>();
      for (PathSpecification.Step step : steps(hop.edge(), hop.cost(), link.place())) {
        positions.add(steps.size());
        steps.add(step);
      }
      stepsOfHop.put(hop.number(), positions);
    }
    List<PathAutomaton.VertexCheck> checks = new ArrayList<>();
    Integer policyCheck = null;
    if (anyVertexIsSecured()) {
      policyCheck = checks.size();
      checks.add(new PathAutomaton.VertexCheck(steps(anyVertex(), null, link.place())));
    }
    Map<ElementVariable, Integer> checkOf = new HashMap<>();
    ToIntFunction<ElementVariable> check =
        vertex ->
            checkOf.computeIfAbsent(
                vertex,
                key -> {
                  boolean any =
                      vertex.conditions.isEmpty()
                          && vertex.tables.size() == tables.count(ElementKind.VERTEX);
                  if (!any) {
                    checks.add(new PathAutomaton.VertexCheck(steps(vertex, null, link.place())));
                  }
                  return any ? -1 : checks.size() - 1;
                });
    Function<PathShape.Hop, List<Integer>> stepsOf =
        hop -> requireNonNull(stepsOfHop.get(hop.number()));
    GivenColumns given = new GivenColumns(outer);
    ComparisonPlanner comparisons = new ComparisonPlanner(pattern, this, queries, given);
    return new Planned(
        steps,
        new PathAutomaton(
            new AutomatonBuilder(shape, stepsOf, check, link.place()).build(),
            new AutomatonBuilder(shape.reversed(), stepsOf, check, link.place()).build(),
            checks,
            shape.comparisons().stream().map(comparisons::plan).toList(),
            policyCheck),
        given);
  }

  /** The columns of outer tables that the conditions of a path read. */
  GivenColumns given(PatternLink link) {
    return planned.computeIfAbsent(link, this::plan).given();
  }

  /** Whether the paths of a link can be searched from one of its ends, its right one if reverse. */
  boolean searches(PatternLink link, boolean reverse) {
    PathAutomaton automaton = planned.computeIfAbsent(link, this::plan).automaton();
    return automaton == null || (reverse ? automaton.backward() : automaton.forward()) != null;
  }

  /** Whether row policies hide vertices, so that each vertex of a path has to be looked at. */
  private boolean anyVertexIsSecured() {
    return allVertexTables().stream()
        .anyMatch(position -> queries.policies(tables.table(ElementKind.VERTEX, position)) != null);
  }

  private List<Integer> allVertexTables() {
    return IntStream.range(0, tables.count(ElementKind.VERTEX)).boxed().toList();
  }

  private ElementVariable anyVertex() {
    return new ElementVariable("$vertex", ElementKind.VERTEX, true, allVertexTables());
  }

  /** One quantified edge as a pattern that names the vertices beside it. */
  private PathShape shapeOf(PatternLink link, PathSearching search) {
    ElementVariable vertex = anyVertex();
    PathShape.Hop hop =
        new PathShape.Hop(0, link.edge(), link.direction(), vertex, vertex, search.cost());
    return new PathShape(
        link.left(),
        List.of(new PathShape.Part(search.quantifier(), List.of(hop))),
        List.of(),
        link.right(),
        List.of());
  }

  /** The element tables that a variable can be, each with its conditions and cost. */
  private List<PathSpecification.Step> steps(
      ElementVariable element, @Nullable SqlNode cost, SqlNode place) {
    List<PathSpecification.Step> steps = new ArrayList<>();
    for (int position : element.tables) {
      steps.add(step(element, element.conditions, cost, position, place));
    }
    return steps;
  }

  private PathSpecification.Step step(
      ElementVariable element,
      List<SqlNode> conditions,
      @Nullable SqlNode cost,
      int position,
      SqlNode place) {
    List<Integer> columns = new ArrayList<>();
    Expression condition = null;
    if (!conditions.isEmpty()) {
      List<SqlNode> own = new ArrayList<>();
      for (SqlNode node : conditions) {
        own.add(requireNonNull(node.accept(new ElementExpression(element, position))));
      }
      condition =
          condition(
              compact(new Names(place.getParserPosition()).and(own), element, position, columns),
              conditions.getFirst());
    }
    condition = withPolicies(condition, element.kind, position, columns);
    Expression planned = null;
    if (cost != null) {
      SqlNode own = requireNonNull(cost.accept(new ElementExpression(element, position)));
      planned = compact(Trees.cast(own, DataType.DOUBLE), element, position, columns);
    }
    return new PathSpecification.Step(position, columns, condition, planned);
  }

  /** The expression, refused where it is no condition (42804). */
  static Expression condition(Expression planned, SqlNode place) {
    TypeKind kind = planned.type().kind();
    if (kind != TypeKind.BOOLEAN && kind != TypeKind.NULL) {
      throw StatementErrors.at(
          place, SqlState.DATATYPE_MISMATCH, "WHERE clause must be a condition");
    }
    return planned;
  }

  /** A condition that is evaluated only for the rows that the policies of its table accept. */
  private @Nullable Expression withPolicies(
      @Nullable Expression condition, ElementKind kind, int position, List<Integer> columns) {
    TableDefinition table = tables.table(kind, position);
    RowConditions policies = queries.policies(table);
    if (policies == null) {
      return condition;
    }
    Expression visible =
        ColumnPositions.moved(
            queries.storedExpression(policies.reachable(Set.of(Command.SELECT)), table),
            column -> positionIn(columns, column));
    if (condition == null) {
      return visible;
    }
    // AND evaluates its second operand where the first is NULL.
    Expression guard =
        new Expression.Call(LogicOperator.IS_TRUE, List.of(visible), DataType.BOOLEAN);
    return new Expression.Call(LogicOperator.AND, List.of(guard, condition), DataType.BOOLEAN);
  }

  private Expression compact(
      SqlNode expression, ElementVariable element, int position, List<Integer> columns) {
    TableDefinition table = tables.table(element.kind, position);
    Expression planned = queries.expression(expression, table, element.name);
    int rowId = table.columns().size(); // behind the columns, as a FROM item has it
    return ColumnPositions.moved(
        planned, column -> positionIn(columns, column == rowId ? ScanRequest.ROW_ID : column));
  }

  /** The schema of the graph, for tables that are never made. */
  String schema() {
    return tables.graph().name().schema();
  }

  /** A value of an element for each table that it can be of, as the condition of a step. */
  List<PathSpecification.Step> values(ElementVariable element, SqlNode value) {
    List<PathSpecification.Step> values = new ArrayList<>();
    for (int position : element.tables) {
      List<Integer> columns = new ArrayList<>();
      SqlNode own = requireNonNull(value.accept(new ElementExpression(element, position)));
      Expression planned = compact(own, element, position, columns);
      values.add(new PathSpecification.Step(position, columns, planned));
    }
    return values;
  }

  /** The aggregates of the pattern planned so far, by the identity of their calls. */
  Map<SqlCall, GroupAggregates.Found> aggregates() {
    return aggregates;
  }

  /** The type of an aggregate over values of a type. */
  DataType aggregateType(String function, DataType argument) {
    SqlNode value = Trees.nullOf(argument);
    SqlNode call =
        function.equals("LISTAGG")
            ? Trees.call(function, value, Trees.text(","))
            : Trees.call(function, value);
    SqlNode query = SelectBuilder.select(call).build();
    return queries.columns(query).getFirst().type();
  }

  /** A copy of a subquery in a condition inside a path; 0A000 when it reads the path. */
  SqlNode subquery(SqlCall query) {
    if (PatternGroups.names(query).stream().anyMatch(pattern::isVariable)) {
      throw StatementErrors.unsupported(
          query,
          "a subquery in a condition inside a path cannot read the variables of the pattern",
          "compare a property with what the subquery gives, as in e.km < (SELECT MAX(km) ...)");
    }
    return CopyingShuttle.copy(query);
  }

  /** Rewrites an expression over one element of a path: only that element is in sight. */
  private final class ElementExpression extends CopyingShuttle {
    private final ElementVariable edge;
    private final int position;

    ElementExpression(ElementVariable edge, int position) {
      this.edge = edge;
      this.position = position;
    }

    @Override
    public SqlNode visit(SqlLiteral literal) {
      return literal.clone(literal.getParserPosition());
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (VariableFunctions.isOfElement(call)
          && ((SqlIdentifier) call.operand(0)).getSimple().equals(edge.name)) {
        return VariableFunctions.ofElement(call, tables, edge, position);
      }
      if (OuterColumns.isQuery(call)) {
        return subquery(call);
      }
      return super.visit(call);
    }

    @Override
    public SqlNode visit(SqlIdentifier id) {
      String first = id.names.getFirst();
      if (id.names.size() != 2 || !first.equals(edge.name)) {
        if (id.names.size() == 2 && !pattern.isVariable(first)) {
          throw StatementErrors.unsupported(
              id,
              "a condition inside a quantified edge cannot read " + String.join(".", id.names),
              "it sees the edge itself and parameters");
        }
        if (id.isSimple() && pattern.isVariable(first)) {
          throw StatementErrors.at(
              id,
              SqlState.UNDEFINED_COLUMN,
              "variable " + first + " is no value",
              "name a property, as in " + first + ".name, or use VERTEX_ID or EDGE_ID");
        }
        if (pattern.isVariable(first)) {
          throw StatementErrors.unsupported(
              id,
              "a condition inside a quantified edge cannot read variable " + first,
              "compare the ends of the path in the WHERE after the pattern");
        }
        return (SqlNode) id.clone(id.getParserPosition());
      }
      String name = id.names.get(1);
      SqlNode value = PatternExpressions.property(tables, edge, position, name, id);
      if (value != null) {
        return value;
      }
      for (int other : edge.labelled) {
        var property = tables.property(edge.kind, other, name);
        if (property != null) {
          DataType type =
              property.column() < 0
                  ? DataType.VARCHAR
                  : tables.table(edge.kind, other).columns().get(property.column()).type();
          return Trees.nullOf(type);
        }
      }
      throw PatternExpressions.undefinedProperty(edge, id, name);
    }
  }

  /** The position of a column among those read so far; a new one is added at the end. */
  private static int positionIn(List<Integer> columns, int column) {
    int position = columns.indexOf(column);
    if (position < 0) {
      position = columns.size();
      columns.add(column);
    }
    return position;
  }
}
