package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.graph.ElementPredicate;
import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Binds the functions whose arguments are variables of a pattern. */
record VariableFunctions(PatternContext context, PatternScope variables) {

  /** The value of a call, or null if it is no such function. */
  @Nullable RexNode bind(SqlCall call, Scope scope) {
    if (call.operandCount() == 0) {
      return name(call).equals("MATCHNUM") && variables.seesWholeMatches()
          ? variables.values().counter(PatternValues.Counter.MATCH)
          : null;
    }
    if (!(call.operand(0) instanceof SqlIdentifier first)
        || !first.isSimple()
        || !variables.declares(first.getSimple(), first, scope)) {
      return null;
    }
    if (call instanceof ElementPredicate predicate) {
      RexNode holds = holds(predicate);
      return predicate.negated ? context.binder().make().not(holds) : holds;
    }
    PathFunctions paths = new PathFunctions(context, variables, call);
    return switch (name(call)) {
      case "VERTEX_ID" -> id(call, ElementKind.VERTEX);
      case "EDGE_ID" -> id(call, ElementKind.EDGE);
      case "EDGE_PROBABILITY" -> learned(call, EdgeMeasure.PROBABILITY);
      case "EDGE_USES" -> learned(call, EdgeMeasure.USES);
      case "SAME" -> compared(call, null, true);
      case "VERTEX_EQUAL" -> compared(call, ElementKind.VERTEX, true);
      case "EDGE_EQUAL" -> compared(call, ElementKind.EDGE, true);
      case "ALL_DIFFERENT" -> compared(call, null, false);
      case "PROPERTY_EXISTS" -> propertyExists(call);
      case "ELEMENT_NUMBER" -> elementNumber(call);
      case "PATH_LENGTH" -> paths.length(path(call));
      case "TOTAL_COST" -> paths.cost(path(call));
      case "VERTICES" -> paths.vertices(path(call));
      case "EDGES" -> paths.edges(path(call));
      default -> null;
    };
  }

  private static String name(SqlCall call) {
    return call.getOperator().getName().toUpperCase(Locale.ROOT);
  }

  private RexNode id(SqlCall call, ElementKind kind) {
    requireOperands(call, call.operandCount() == 1, "one variable");
    ElementVariable element = element(call, call.operand(0), kind);
    return variables
        .values()
        .key(element, new ElementKeys(context.tables()).commonType(kind, element.tables), call);
  }

  private RexNode learned(SqlCall call, EdgeMeasure measure) {
    requireOperands(call, call.operandCount() == 1, "one variable");
    ElementVariable edge = element(call, call.operand(0), ElementKind.EDGE);
    Names names = new Names(call.getParserPosition());
    return variables
        .values()
        .of(
            edge,
            measure.name().toLowerCase(Locale.ROOT),
            (alias, table) ->
                measure == EdgeMeasure.PROBABILITY
                    ? names.probability(
                        context.tables().graph(),
                        table,
                        alias,
                        context.binder().relations().context())
                    : names.measure(context.tables().graph(), table, alias, measure),
            call);
  }

  /** Whether all elements are the same, or whether no two are. */
  private RexNode compared(SqlCall call, @Nullable ElementKind kind, boolean same) {
    requireOperands(
        call,
        kind == null ? call.operandCount() >= 2 : call.operandCount() == 2,
        kind == null ? "two or more variables" : "two variables");
    List<ElementVariable> elements =
        call.getOperandList().stream().map(each -> element(call, each, kind)).toList();
    Expressions make = context.binder().make();
    List<RexNode> conditions = new ArrayList<>();
    for (int i = 0; i < (same ? 1 : elements.size()); i++) {
      for (ElementVariable other : elements.subList(i + 1, elements.size())) {
        RexNode equal = predicates(call).areSame(elements.get(i), other);
        conditions.add(same ? equal : make.not(equal));
      }
    }
    return make.and(conditions);
  }

  private ElementPredicates predicates(SqlCall call) {
    return new ElementPredicates(context, variables.values(), call);
  }

  private RexNode holds(ElementPredicate call) {
    ElementPredicates predicates = predicates(call);
    return switch (call.test) {
      case LABELED -> {
        ElementVariable element = element(call, call.element, null);
        yield predicates.isOf(element, context.tables().matching(element.kind, call.labels));
      }
      case SOURCE, DESTINATION ->
          predicates.isEnd(
              element(call, call.element, ElementKind.VERTEX),
              element(call, requireNonNull(call.edge), ElementKind.EDGE),
              call.test == ElementPredicate.Test.SOURCE);
      case DIRECTED ->
          predicates.ifPresent(
              element(call, call.element, ElementKind.EDGE), context.binder().make().truth(true));
    };
  }

  /** Vertices have the odd numbers of a path, and edges the even ones. */
  private RexNode elementNumber(SqlCall call) {
    requireOperands(call, call.operandCount() == 1, "one variable");
    ElementVariable element = element(call, call.operand(0), null);
    if (element.iterates == null) {
      throw undefined(call, call.operand(0), "ONE ROW PER");
    }
    int offset =
        switch (element.iterates) {
          case BEFORE -> -1;
          case EDGE -> 0;
          case AFTER -> 1;
        };
    Expressions make = context.binder().make();
    RexNode row = variables.values().counter(PatternValues.Counter.ROW);
    RexNode twice = make.call(ArithmeticOperator.ADD, row.getType(), List.of(row, row));
    RexNode shift = context.inType(make.integer(offset), row.getType());
    return predicates(call)
        .ifPresent(
            element, make.call(ArithmeticOperator.ADD, row.getType(), List.of(twice, shift)));
  }

  private RexNode propertyExists(SqlCall call) {
    requireOperands(
        call,
        call.operandCount() == 2
            && call.operand(1) instanceof SqlIdentifier name
            && name.isSimple(),
        "a variable and the name of a property");
    ElementVariable element = element(call, call.operand(0), null);
    String property = call.<SqlIdentifier>operand(1).getSimple();
    return predicates(call)
        .isOf(
            element,
            element.tables.stream()
                .filter(table -> context.tables().property(element.kind, table, property) != null)
                .toList());
  }

  /** The element that an argument names, which must be of a kind unless that is null. */
  private ElementVariable element(SqlCall call, SqlNode argument, @Nullable ElementKind kind) {
    if (argument instanceof SqlIdentifier name
        && name.isSimple()
        && context.pattern().element(name.getSimple()) instanceof ElementVariable element
        && (kind == null || element.kind == kind)) {
      return variables.readable(element, call);
    }
    throw undefined(call, argument, kind == null ? "vertex or edge" : kind.word());
  }

  private PathVariable path(SqlCall call) {
    requireOperands(call, call.operandCount() == 1, "one variable");
    SqlIdentifier argument = call.operand(0);
    if (!context.pattern().paths().containsKey(argument.getSimple())) {
      throw undefined(call, argument, "path");
    }
    return variables.path(argument);
  }

  private static void requireOperands(SqlCall call, boolean fit, String wanted) {
    if (!fit) {
      throw StatementErrors.at(call, SqlState.UNDEFINED_FUNCTION, name(call) + " takes " + wanted);
    }
  }

  private static RuntimeException undefined(SqlCall call, SqlNode argument, String kind) {
    return StatementErrors.at(
        argument,
        SqlState.UNDEFINED_COLUMN,
        "%s needs a %s variable; %s is none".formatted(name(call), kind, argument));
  }
}
