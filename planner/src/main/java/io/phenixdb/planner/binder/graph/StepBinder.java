package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.graph.PatternLink.PathSearching;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Binds what the quantified parts of a pattern follow: element tables with their conditions, costs
 * and policies. Each part is bound once, whatever the number of bindings.
 */
final class StepBinder {
  private final PatternContext context;
  private final ElementTables tables;
  private final Map<PatternLink, Planned> planned = new LinkedHashMap<>();

  private record Planned(
      List<PathSpecification.Step> steps,
      @Nullable PathAutomaton automaton,
      List<RexInputRef> given) {}

  StepBinder(PatternContext context) {
    this.context = context;
    this.tables = context.tables();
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
            keyTypes(startTable),
            keyTypes(endTable),
            path.given().stream().map(column -> TypeMapping.dataType(column.getType())).toList()));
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
    List<RexInputRef> given = new ArrayList<>();
    if (shape == null) {
      return new Planned(steps(link.edge(), search.cost(), link.place(), given), null, given);
    }
    List<PathSpecification.Step> steps = new ArrayList<>();
    Map<Integer, List<Integer>> stepsOfHop = new HashMap<>();
    for (PathShape.Hop hop : shape.hops()) {
      List<Integer> positions = new ArrayList<>();
      for (PathSpecification.Step step : steps(hop.edge(), hop.cost(), link.place(), given)) {
        positions.add(steps.size());
        steps.add(step);
      }
      stepsOfHop.put(hop.number(), positions);
    }
    List<PathAutomaton.VertexCheck> checks = new ArrayList<>();
    Integer policyCheck = null;
    if (anyVertexIsSecured()) {
      policyCheck = checks.size();
      checks.add(new PathAutomaton.VertexCheck(steps(anyVertex(), null, link.place(), given)));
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
                    checks.add(
                        new PathAutomaton.VertexCheck(steps(vertex, null, link.place(), given)));
                  }
                  return any ? -1 : checks.size() - 1;
                });
    Function<PathShape.Hop, List<Integer>> stepsOf =
        hop -> requireNonNull(stepsOfHop.get(hop.number()));
    return new Planned(
        steps,
        new PathAutomaton(
            new AutomatonBuilder(shape, stepsOf, check, link.place()).build(),
            shape.readsPrevious()
                ? null
                : new AutomatonBuilder(shape.reversed(), stepsOf, check, link.place()).build(),
            checks,
            shape.comparisons().stream().map(comparison -> comparison(comparison, given)).toList(),
            policyCheck),
        given);
  }

  private PathAutomaton.Comparison comparison(
      PathShape.Comparison comparison, List<RexInputRef> given) {
    return switch (comparison.kind()) {
      case SAME -> new PathAutomaton.Identity(true);
      case DIFFERENT -> new PathAutomaton.Identity(false);
      case CONDITION ->
          condition(comparison.elements(), requireNonNull(comparison.condition()), given);
    };
  }

  /** A condition on several elements, or on outer columns, which it adds to a list. */
  private PathAutomaton.Condition condition(
      List<ElementVariable> elements, SqlNode written, List<RexInputRef> given) {
    ElementExpression condition = ElementExpression.bound(context, elements, written, true);
    condition.given().stream().filter(column -> !given.contains(column)).forEach(given::add);
    return new PathAutomaton.Condition(
        condition.values().stream()
            .map(value ->
                new PathAutomaton.ElementValue(
                    elements.indexOf(value.element()),
                    ElementExpression.inTables(context, value),
                    value.type()))
            .toList(),
        condition.given().stream().map(given::indexOf).toList(),
        condition.expression());
  }

  /** The columns of outer queries that the conditions of a path read. */
  List<RexInputRef> given(PatternLink link) {
    return planned.computeIfAbsent(link, this::plan).given();
  }

  /** The same for all paths that have been bound. */
  List<RexInputRef> given() {
    return planned.values().stream().flatMap(path -> path.given().stream()).distinct().toList();
  }

  /** Whether the paths of a link can be searched from one of its ends, its right one if reverse. */
  boolean searches(PatternLink link, boolean reverse) {
    PathAutomaton automaton = planned.computeIfAbsent(link, this::plan).automaton();
    return automaton == null || (reverse ? automaton.backward() : automaton.forward()) != null;
  }

  /** Whether row policies hide vertices, so that each vertex of a path has to be looked at. */
  private boolean anyVertexIsSecured() {
    return tables.all(ElementKind.VERTEX).stream()
        .anyMatch(position ->
            context.planning().policies(tables.table(ElementKind.VERTEX, position)) != null);
  }

  private ElementVariable anyVertex() {
    return new ElementVariable("$vertex", ElementKind.VERTEX, true, tables.all(ElementKind.VERTEX));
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

  /**
   * The element tables that a variable can be, each with its conditions and cost.
   *
   * @param given gets the outer columns that the cost reads
   */
  private List<PathSpecification.Step> steps(
      ElementVariable element, @Nullable SqlNode cost, SqlNode place, List<RexInputRef> given) {
    ElementExpression condition =
        element.conditions.isEmpty()
            ? null
            : ElementExpression.bound(
                context,
                List.of(element),
                new Names(place.getParserPosition()).and(element.conditions),
                true);
    ElementExpression price =
        cost == null
            ? null
            : ElementExpression.bound(
                context, List.of(element), Trees.cast(cost, DataType.DOUBLE), false);
    List<PathSpecification.Step> steps = new ArrayList<>();
    for (int table : element.tables) {
      List<Integer> columns = new ArrayList<>();
      Expression own = condition == null ? null : condition.inTable(table, columns);
      Expression accepted = withPolicies(own, tables.table(element.kind, table), columns);
      Expression ownCost = price == null ? null : price.inTable(table, columns, given);
      steps.add(new PathSpecification.Step(table, columns, accepted, ownCost));
    }
    return steps;
  }

  /** A condition that is evaluated only for the rows that the policies of its table accept. */
  @Nullable Expression withPolicies(
      @Nullable Expression condition, TableDefinition table, List<Integer> columns) {
    RowConditions policies = context.planning().policies(table);
    if (policies == null) {
      return condition;
    }
    Expression visible =
        ElementExpression.overColumns(
            context.planning().policyCondition(policies.reachable(Set.of(Command.SELECT)), table),
            table,
            columns);
    if (condition == null) {
      return visible;
    }
    // AND evaluates its second operand where the first is NULL.
    Expression guard =
        new Expression.Call(LogicOperator.IS_TRUE, List.of(visible), DataType.BOOLEAN);
    return new Expression.Call(LogicOperator.AND, List.of(guard, condition), DataType.BOOLEAN);
  }
}
