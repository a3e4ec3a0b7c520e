package io.phenixdb.planner.binder.expression;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.FixedScales;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.StandardFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlPostfixOperator;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlLikeOperator;
import org.apache.calcite.sql.fun.SqlPosixRegexOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Binds the operators whose result is a truth value. Confined to one statement. */
final class Predicates {
  /** The executor wants one escape character; this noncharacter stands for none. */
  private static final String NO_ESCAPE = "\uFFFF";

  private final ExpressionBinder binder;
  private final Subqueries subqueries;
  private final Expressions make;

  Predicates(ExpressionBinder binder, Subqueries subqueries) {
    this.binder = binder;
    this.subqueries = subqueries;
    this.make = binder.make();
  }

  /** The predicate, or null for another call. */
  @Nullable RexNode bind(SqlCall call, Scope scope) {
    return switch (call.getKind()) {
      case AND -> make.and(conditions(call, scope));
      case OR -> make.or(conditions(call, scope));
      case NOT -> make.not(conditions(call, scope).getFirst());
      case IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE ->
          make.test(call.getOperator(), conditions(call, scope).getFirst());
      case IS_NULL, IS_NOT_NULL, IS_UNKNOWN -> nullTest(call, scope);
      case EQUALS,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          IS_DISTINCT_FROM,
          IS_NOT_DISTINCT_FROM ->
          compare(
              call.getKind(),
              side(call.operand(0), call.operand(1), scope),
              side(call.operand(1), call.operand(0), scope),
              call);
      case BETWEEN -> between(call, scope);
      case IN -> quantified(call, SqlKind.EQUALS, false, scope);
      case NOT_IN -> quantified(call, SqlKind.NOT_EQUALS, true, scope);
      case SOME, ALL ->
          call.getOperator() instanceof SqlQuantifyOperator operator
              ? quantified(call, operator.comparisonKind, call.getKind() == SqlKind.ALL, scope)
              : null;
      case EXISTS -> subqueries.exists(call.operand(0), scope);
      case LIKE, SIMILAR -> like(call, scope);
      case POSIX_REGEX_CASE_SENSITIVE, POSIX_REGEX_CASE_INSENSITIVE -> regex(call, scope);
      case CONTAINS -> binder.bind(periods().contains(call, scope), scope);
      case OVERLAPS ->
          binder
              .functions()
              .call(
                  new Call(
                      "OVERLAPS",
                      call.getOperandList().stream()
                          .flatMap(period -> periodValues(period, scope).stream())
                          .toList(),
                      call));
      default ->
          call.getOperator().getName().contains(" JSON ")
                  && call.getOperator() instanceof SqlPostfixOperator
              ? jsonTest(call, scope)
              : null;
    };
  }

  private PeriodPredicates periods() {
    return new PeriodPredicates(binder.relations().context().catalog());
  }

  private List<RexNode> periodValues(SqlNode period, Scope scope) {
    return period instanceof SqlIdentifier
            && periods().ends(period, scope) instanceof List<SqlNode> ends
        ? binder.bind(ends, scope)
        : values(period, scope);
  }

  /** The name of the operator ends with the kind of value. */
  private RexNode jsonTest(SqlCall call, Scope scope) {
    RexNode value = binder.value(call.operand(0), scope);
    DataType type = typeOf(value);
    if (type.kind() == TypeKind.VARBINARY && type.extension() == null) {
      value = binder.call("CONVERT_FROM", call, value, make.text("UTF8"));
    } else if (!type.isText() && type.kind() != TypeKind.JSON && type.kind() != TypeKind.NULL) {
      throw StatementErrors.at(
          call, SqlState.DATATYPE_MISMATCH, "IS JSON cannot test the type " + type);
    }
    List<String> words = List.of(call.getOperator().getName().split(" "));
    RexNode test =
        make.call(
            StandardFunction.IS_JSON,
            make.type(DataType.BOOLEAN, true),
            List.of(
                binder.coercion().convert(value, DataType.VARCHAR), make.text(words.getLast())));
    return words.contains("NOT") ? make.not(test) : test;
  }

  private List<RexNode> conditions(SqlCall call, Scope scope) {
    return call.getOperandList().stream()
        .map(operand -> binder.condition(operand, scope, call.getOperator().getName()))
        .toList();
  }

  private RexNode nullTest(SqlCall call, Scope scope) {
    RexNode value =
        call.getOperator().getName().endsWith("UNKNOWN")
            ? conditions(call, scope).getFirst()
            : binder.bind(call.<SqlNode>operand(0), scope);
    return binder.rows().nullTest(value, call.getKind() == SqlKind.IS_NOT_NULL);
  }

  /** The fields of a row constructor, or the one value of another expression. */
  private List<RexNode> values(SqlNode node, Scope scope) {
    return node.getKind() == SqlKind.ROW
        ? binder.fields((SqlCall) node, scope)
        : List.of(compared(node, scope));
  }

  /** A value whose scale cannot show. Above GROUP BY it may have to match a key as it is. */
  private RexNode compared(SqlNode node, Scope scope) {
    RexNode value = binder.bind(node, scope);
    return scope.clause().followsGrouping()
        ? value
        : new FixedScales(binder.coercion()).ofAnyScale(value);
  }

  /** One side of a comparison. Beside a row constructor a subquery may have several columns. */
  private List<RexNode> side(SqlNode node, SqlNode other, Scope scope) {
    if (other.getKind() != SqlKind.ROW) {
      return node.getKind() == SqlKind.ROW && !other.isA(SqlKind.QUERY)
          ? List.of(binder.bind(node, scope))
          : values(node, scope);
    }
    if (node.isA(SqlKind.QUERY)) {
      return subqueries.row(node, scope);
    }
    return node.getKind() == SqlKind.ROW ? values(node, scope) : List.of(binder.bind(node, scope));
  }

  private RexNode compare(SqlKind kind, List<RexNode> left, List<RexNode> right, SqlNode place) {
    return left.size() == 1 && right.size() == 1
        ? binder.comparisons().compare(kind, left.getFirst(), right.getFirst(), place)
        : binder.comparisons().compare(kind, fields(left), fields(right), place);
  }

  private List<RexNode> fields(List<RexNode> side) {
    return side.size() == 1
        ? Objects.requireNonNullElse(binder.rows().fields(side.getFirst()), side)
        : side;
  }

  private RexNode between(SqlCall call, Scope scope) {
    SqlBetweenOperator operator = (SqlBetweenOperator) call.getOperator();
    List<RexNode> value = values(call.operand(0), scope);
    value.forEach(each -> Expressions.repeatable(each, call));
    List<RexNode> low = values(call.operand(1), scope);
    List<RexNode> high = values(call.operand(2), scope);
    RexNode within = within(value, low, high, call);
    if (operator.flag == SqlBetweenOperator.Flag.SYMMETRIC) {
      within = make.or(List.of(within, within(value, high, low, call)));
    }
    return operator.isNegated() ? make.not(within) : within;
  }

  private RexNode within(
      List<RexNode> value, List<RexNode> low, List<RexNode> high, SqlNode place) {
    return make.and(
        List.of(
            compare(SqlKind.GREATER_THAN_OR_EQUAL, value, low, place),
            compare(SqlKind.LESS_THAN_OR_EQUAL, value, high, place)));
  }

  /** A comparison with any or all rows of a subquery, elements of an array or values of a list. */
  private RexNode quantified(SqlCall call, SqlKind comparison, boolean all, Scope scope) {
    List<RexNode> left = values(call.operand(0), scope);
    SqlNode right = call.operand(1);
    List<SqlNode> list = right instanceof SqlNodeList nodes ? nodes : List.of(right);
    if (list.size() == 1 && list.getFirst().isA(SqlKind.QUERY)) {
      return subqueries.quantified(left, comparison, all, list.getFirst(), scope);
    }
    boolean in = call.getKind() == SqlKind.IN || call.getKind() == SqlKind.NOT_IN;
    if (!in
        && list.size() == 1
        && list.getFirst().getKind() != SqlKind.ROW
        && !(list.getFirst() instanceof SqlNumericLiteral)) {
      RexNode value =
          call.operand(0).getKind() == SqlKind.ROW ? binder.rows().row(left) : left.getFirst();
      return inArray(value, comparison, all, compared(list.getFirst(), scope), call);
    }
    if (left.size() == 1
        && list.size() > 1
        && (!RexUtil.isDeterministic(left.getFirst())
            || RexUtil.SubQueryFinder.find(left.getFirst()) != null)) {
      List<RexNode> elements =
          new CommonTypes(binder.coercion())
              .unify(
                  binder.bind(list, scope).stream()
                      .map(element -> binder.coercion().like(element, left.getFirst().getType()))
                      .toList(),
                  "IN",
                  call);
      return inArray(
          left.getFirst(),
          comparison,
          all,
          binder
              .coercion()
              .padding()
              .written(make.array(elements.getFirst().getType(), elements), false),
          call);
    }
    left.forEach(each -> Expressions.repeatable(each, call));
    List<RexNode> comparisons =
        list.stream()
            .map(element ->
                compare(
                    comparison,
                    left,
                    member(element, list.size() > 1 ? left : List.of(), scope),
                    call))
            .toList();
    return all ? make.and(comparisons) : make.or(comparisons);
  }

  /** As in PostgreSQL, the exact numbers of a list are rounded to REAL for a REAL on the left. */
  private List<RexNode> member(SqlNode element, List<RexNode> left, Scope scope) {
    List<RexNode> values = values(element, scope);
    boolean rounded =
        left.size() == 1
            && typeOf(left.getFirst()).equals(DataType.REAL)
            && RexUtil.isConstant(values.getFirst())
            && typeOf(values.getFirst()).kind() == TypeKind.DECIMAL;
    return rounded ? List.of(binder.coercion().convert(values.getFirst(), DataType.REAL)) : values;
  }

  private RexNode inArray(
      RexNode value, SqlKind comparison, boolean all, RexNode given, SqlNode place) {
    RexNode array = typeOf(value).component() == null ? make.flattened(given) : given;
    if (!Expressions.isFlexible(array) && array.getType().getComponentType() == null) {
      throw StatementErrors.at(
          place,
          SqlState.WRONG_OBJECT_TYPE,
          "ANY and ALL need an array or a subquery, not " + typeOf(array));
    }
    if (comparison != (all ? SqlKind.NOT_EQUALS : SqlKind.EQUALS)) {
      return binder.call(
          "ARRAY_COMPARISON", place, array, value, make.text(comparison.sql), make.truth(all));
    }
    RexNode contains = binder.call("ARRAY_CONTAINS", place, array, value);
    return all ? make.not(contains) : contains;
  }

  private RexNode like(SqlCall call, Scope scope) {
    SqlLikeOperator operator = (SqlLikeOperator) call.getOperator();
    List<RexNode> operands = new ArrayList<>(binder.bind(call.getOperandList(), scope));
    if (operands.stream().anyMatch(operand -> typeOf(operand).kind() == TypeKind.VARBINARY)) {
      /* In Latin-1 each byte is one character. */
      operands.replaceAll(bytes -> binder.call("CONVERT_FROM", call, bytes, make.text("LATIN1")));
    }
    if (operands.size() > 2 && "".equals(Untyped.textOf(operands.get(2)))) {
      operands.set(2, make.text(NO_ESCAPE));
    }
    if (call.getKind() == SqlKind.SIMILAR && isCaseless(operands.subList(0, 1))) {
      operands.replaceAll(text -> binder.call("LOWER", call, text));
    }
    String name =
        call.getKind() == SqlKind.SIMILAR
            ? "SIMILAR TO"
            : operator.isCaseSensitive() && !isCaseless(operands) ? "LIKE" : "ILIKE";
    if (operands.stream()
        .anyMatch(operand -> Expressions.typeOf(operand).kind() == TypeKind.VARBINARY)) {
      throw StatementErrors.unsupported(
          call, name + " of binary values is not supported", "use POSITION or SUBSTRING");
    }
    RexNode matches = binder.functions().call(new Call(name, operands, call));
    if (BuiltinOperator.functionOf(matches) == PatternFunction.LIKE
        && isSafeToSimplify(((RexCall) matches).getOperands())) {
      /* Calcite's rules know this operator. */
      matches =
          make.builder()
              .makeCall(
                  matches.getType(), SqlStdOperatorTable.LIKE, ((RexCall) matches).getOperands());
    }
    return operator.isNegated() ? make.not(matches) : matches;
  }

  /**
   * Whether Calcite's simplifier may see the operands of LIKE. It fails for a pattern that is or
   * becomes NULL, and shortens {@code %%} even if {@code %} is the escape character.
   */
  private static boolean isSafeToSimplify(List<RexNode> operands) {
    RexNode pattern = operands.get(1);
    return (pattern instanceof RexDynamicParam || !pattern.getType().isNullable())
        && (operands.size() == 2
            || (operands.get(2) instanceof RexLiteral escape
                && !escape.isNull()
                && !"%".equals(escape.getValueAs(String.class))));
  }

  private RexNode regex(SqlCall call, Scope scope) {
    List<RexNode> operands = binder.bind(call.getOperandList(), scope);
    RexNode flags =
        make.text(
            call.getKind() == SqlKind.POSIX_REGEX_CASE_INSENSITIVE || isCaseless(operands)
                ? "i"
                : "");
    int path =
        isOf(operands.get(0), DataType.LTREE) || isOf(operands.get(1), DataType.LQUERY) ? 0 : 1;
    boolean ofPaths =
        call.getKind() == SqlKind.POSIX_REGEX_CASE_SENSITIVE
            && (path == 0 || isOf(operands.get(1), DataType.LTREE));
    RexNode matches =
        ofPaths
            ? binder.call("LTQ_REGEX", call, operands.get(path), operands.get(1 - path))
            : binder.call("REGEXP_LIKE", call, operands.get(0), operands.get(1), flags);
    return ((SqlPosixRegexOperator) call.getOperator()).isNegated() ? make.not(matches) : matches;
  }

  /** Whether a pattern is matched with a CITEXT, or with an untyped value beside one. */
  private static boolean isCaseless(List<RexNode> operands) {
    return operands.stream()
        .limit(2)
        .filter(operand -> !Expressions.isFlexible(operand))
        .limit(1)
        .anyMatch(operand -> typeOf(operand).is(ExtendedKind.CITEXT));
  }

  /** Whether a value has a type or is an array of it. */
  private static boolean isOf(RexNode value, DataType type) {
    DataType own = Expressions.typeOf(value);
    return type.equals(own) || type.equals(own.component());
  }
}
