package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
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
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Binds the functions whose arguments are variables of a pattern. */
record VariableFunctions(PatternContext context, PatternScope variables) {

  /** The value of a call, or null if it is no such function. */
  @Nullable RexNode bind(SqlCall call, Scope scope) {
    if (call.operandCount() == 0
        || !(call.operand(0) instanceof SqlIdentifier first)
        || !first.isSimple()
        || !variables.declares(first.getSimple(), first, scope)) {
      return null;
    }
    PathFunctions paths = new PathFunctions(context, variables, call);
    return switch (name(call)) {
      case "VERTEX_ID" -> id(call, ElementKind.VERTEX);
      case "EDGE_ID" -> id(call, ElementKind.EDGE);
      case "EDGE_PROBABILITY" -> probability(call);
      case "SAME" -> compared(call, null, true);
      case "VERTEX_EQUAL" -> compared(call, ElementKind.VERTEX, true);
      case "EDGE_EQUAL" -> compared(call, ElementKind.EDGE, true);
      case "ALL_DIFFERENT" -> compared(call, null, false);
      case "PROPERTY_EXISTS" -> propertyExists(call);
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

  private RexNode probability(SqlCall call) {
    requireOperands(call, call.operandCount() == 1, "one variable");
    ElementVariable edge = element(call, call.operand(0), ElementKind.EDGE);
    Names names = new Names(call.getParserPosition());
    return variables
        .values()
        .of(
            edge,
            "probability",
            table -> names.probability(context.tables().graph(), table, edge.name),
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
        RexNode equal = areSame(elements.get(i), other, call);
        conditions.add(same ? equal : make.not(equal));
      }
    }
    return make.and(conditions);
  }

  /** An element is identified by its table and its key. */
  private RexNode areSame(ElementVariable one, ElementVariable other, SqlCall place) {
    Expressions make = context.binder().make();
    List<Integer> common = one.tables.stream().filter(other.tables::contains).toList();
    if (one.kind != other.kind || common.isEmpty()) {
      return make.truth(false);
    }
    List<RexNode> cases = new ArrayList<>();
    for (int table : common) {
      List<RexNode> equal =
          new ArrayList<>(
              List.of(isOf(one, List.of(table), place), isOf(other, List.of(table), place)));
      for (int i = 0; i < Math.max(1, context.tables().key(one.kind, table).size()); i++) {
        equal.add(
            context
                .binder()
                .comparisons()
                .compare(
                    SqlKind.EQUALS,
                    variables.values().keyColumn(one, table, i, place),
                    variables.values().keyColumn(other, table, i, place),
                    place));
      }
      cases.add(make.and(equal));
    }
    return make.or(cases);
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
    return isOf(
        element,
        element.tables.stream()
            .filter(table -> context.tables().property(element.kind, table, property) != null)
            .toList(),
        call);
  }

  /** Whether an element is of one of some tables. */
  private RexNode isOf(ElementVariable element, List<Integer> tables, SqlNode place) {
    Expressions make = context.binder().make();
    if (tables.isEmpty() || tables.containsAll(element.tables)) {
      return make.truth(!tables.isEmpty());
    }
    RexNode own = variables.values().table(element, place);
    return make.or(
        tables.stream()
            .map(table ->
                context
                    .binder()
                    .comparisons()
                    .compare(SqlKind.EQUALS, own, make.integer(table), place))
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
    PathVariable path = context.pattern().paths().get(argument.getSimple());
    if (path == null) {
      throw undefined(call, argument, "path");
    }
    if (!variables.seesWholeMatches()) {
      throw StatementErrors.unsupported(
          call,
          name(call) + " is not supported inside a path",
          "write it in the WHERE after the pattern");
    }
    if (path.vertices().getFirst().group) {
      throw StatementErrors.at(
          call,
          SqlState.GROUPING_ERROR,
          "variable " + argument.getSimple() + " refers to all repetitions of a part",
          "aggregate its elements, as in COUNT(e), or name the whole path");
    }
    return path;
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
