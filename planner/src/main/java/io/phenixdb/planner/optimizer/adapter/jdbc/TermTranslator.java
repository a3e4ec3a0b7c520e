package io.phenixdb.planner.optimizer.adapter.jdbc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Translates expressions over the columns of a {@link RemoteSelect} to the source's SQL. Each
 * method returns null for what {@link Capabilities} does not allow.
 */
final class TermTranslator {
  private static final int MAX_LIST_VALUES = 1_000;

  private static final Map<ScalarFunction, SqlOperator> COMPARISONS =
      Map.of(
          LogicOperator.EQUAL, SqlStdOperatorTable.EQUALS,
          LogicOperator.NOT_EQUAL, SqlStdOperatorTable.NOT_EQUALS,
          LogicOperator.LESS, SqlStdOperatorTable.LESS_THAN,
          LogicOperator.LESS_OR_EQUAL, SqlStdOperatorTable.LESS_THAN_OR_EQUAL,
          LogicOperator.GREATER, SqlStdOperatorTable.GREATER_THAN,
          LogicOperator.GREATER_OR_EQUAL, SqlStdOperatorTable.GREATER_THAN_OR_EQUAL);

  private static final Map<ScalarFunction, String> TRUTH_TESTS =
      Map.of(
          LogicOperator.NOT, "(NOT (%s))",
          LogicOperator.IS_TRUE, "(%s) IS TRUE",
          LogicOperator.IS_NOT_TRUE, "(%s) IS NOT TRUE",
          LogicOperator.IS_FALSE, "(%s) IS FALSE",
          LogicOperator.IS_NOT_FALSE, "(%s) IS NOT FALSE");

  private static final Map<ScalarFunction, SqlOperator> ARITHMETIC =
      Map.of(
          ArithmeticOperator.ADD, SqlStdOperatorTable.PLUS,
          ArithmeticOperator.SUBTRACT, SqlStdOperatorTable.MINUS,
          ArithmeticOperator.MULTIPLY, SqlStdOperatorTable.MULTIPLY);

  private final RexBuilder builder;
  private final Capabilities source;
  private final List<@Nullable Term> columns;
  private final List<Expression> parameters;
  private final boolean mayFail;

  /**
   * A translator.
   *
   * @param parameters gets the values that are computed here; a remote parameter is an index of it
   */
  TermTranslator(RemoteSelect select, List<Expression> parameters) {
    this.builder = select.builder();
    this.source = select.capabilities();
    this.columns = select.columns();
    this.parameters = parameters;
    // An overflow in a row that a policy hides would tell of that row.
    this.mayFail = !select.secured();
  }

  @Nullable RexNode condition(Expression expression) {
    return switch (expression) {
      case Expression.Call call -> condition(call);
      case Expression.InList list -> in(list);
      default -> value(expression) instanceof Term term && term.comparable() ? term.sql() : null;
    };
  }

  private @Nullable RexNode condition(Expression.Call call) {
    Expression first = call.arguments().isEmpty() ? call : call.arguments().getFirst();
    if (COMPARISONS.get(call.function()) instanceof SqlOperator operator) {
      return comparison(operator, value(first), value(call.arguments().get(1)));
    } else if (TRUTH_TESTS.get(call.function()) instanceof String template) {
      return condition(first) instanceof RexNode operand
          ? Template.call(builder, template, operand)
          : null;
    }
    return switch (call.function()) {
      case LogicOperator.AND, LogicOperator.OR -> connective(call);
      case LogicOperator.IS_NULL -> nullTest("%s IS NULL", first);
      case LogicOperator.IS_NOT_NULL -> nullTest("%s IS NOT NULL", first);
      case PatternFunction.LIKE -> like(call.arguments());
      default -> null;
    };
  }

  private @Nullable RexNode connective(Expression.Call call) {
    List<RexNode> operands = new ArrayList<>();
    for (Expression argument : call.arguments()) {
      RexNode operand = condition(argument);
      if (operand == null) {
        return null;
      }
      operands.add(operand);
    }
    return call.function() == LogicOperator.AND
        ? RexUtil.composeConjunction(builder, operands)
        : RexUtil.composeDisjunction(builder, operands);
  }

  private @Nullable RexNode comparison(
      SqlOperator operator, @Nullable Term left, @Nullable Term right) {
    if (left == null || right == null || !left.comparable() || !right.comparable()) {
      return null;
    }
    if (left.column() instanceof SourceColumn one
        && right.column() instanceof SourceColumn other
        && !one.collation().equals(other.collation())) {
      return null;
    }
    boolean equality = operator.getKind() == SqlKind.EQUALS;
    String form =
        equality || operator.getKind() == SqlKind.NOT_EQUALS
            ? source.equality(left.type())
            : source.order(left.type());
    if (form == null) {
      return null;
    }
    RexNode exact =
        call(
            operator,
            Template.call(builder, form, left.sql()),
            Template.call(builder, form, right.sql()));
    return equality && source.repeatsEquality(left.type())
        ? call(SqlStdOperatorTable.AND, call(operator, left.sql(), right.sql()), exact)
        : exact;
  }

  private @Nullable RexNode in(Expression.InList list) {
    if (list.values().size() > MAX_LIST_VALUES) {
      return null;
    }
    List<RexNode> operands = new ArrayList<>();
    for (Expression each :
        Stream.concat(Stream.of(list.operand()), list.values().stream()).toList()) {
      if (!(value(each) instanceof Term term) || !term.comparable()) {
        return null;
      }
      operands.add(term.sql());
    }
    String values =
        " IN (" + String.join(", ", Collections.nCopies(list.values().size(), "%s")) + ")";
    DataType type = list.operand().type();
    RexNode[] plain = operands.toArray(RexNode[]::new);
    RexNode exact =
        Template.call(
            builder, source.equality(type) + (list.negated() ? " NOT" : "") + values, plain);
    return source.repeatsEquality(type) && !list.negated()
        ? call(SqlStdOperatorTable.AND, Template.call(builder, "%s" + values, plain), exact)
        : exact;
  }

  private @Nullable RexNode nullTest(String template, Expression operand) {
    return value(operand) instanceof Term term
            && term.role() == Term.Role.COLUMN
            && source.testsNull(term)
        ? Template.call(builder, template, term.sql())
        : null;
  }

  private @Nullable RexNode like(List<Expression> arguments) {
    if (arguments.size() != 2
        || !(arguments.get(1) instanceof Expression.Constant(byte[] bytes, DataType _))) {
      return null;
    }
    String pattern = new String(bytes, StandardCharsets.UTF_8);
    return !pattern.contains("\\")
            && source.like(pattern) instanceof String template
            && value(arguments.getFirst()) instanceof Term text
            && text.comparable()
            && value(arguments.get(1)) instanceof Term sent
        ? Template.call(builder, template, text.sql(), sent.sql())
        : null;
  }

  @Nullable Term value(Expression expression) {
    if (Immutability.isSteadyInStatement(expression)) {
      return steady(expression);
    }
    return switch (expression) {
      case Expression.Column column -> columns.get(column.index());
      case Expression.Cast cast
          when keepsValues(cast.operand().type(), cast.type()) && source.knows(cast.type()) ->
          value(cast.operand()) instanceof Term term && term.comparable() ? term : null;
      case Expression.Call call when mayFail && ARITHMETIC.containsKey(call.function()) ->
          arithmetic(call);
      default -> null;
    };
  }

  /**
   * A value that is the same for all rows: a number is written out, anything else is a parameter.
   */
  private @Nullable Term steady(Expression expression) {
    DataType type = expression.type();
    Expression inner =
        expression instanceof Expression.Cast cast && keepsValues(cast.operand().type(), type)
            ? cast.operand()
            : expression;
    if (!source.knows(type) || divides(expression)) {
      return null;
    }
    RexNode sql;
    if (inner instanceof Expression.Constant(Long number, DataType own)
        && Capabilities.isExact(own)) {
      String text =
          BigDecimal.valueOf(number, Casts.isInteger(own) ? 0 : own.scale()).toPlainString();
      sql = Template.call(builder, number < 0 ? "(" + text + ")" : text);
    } else if (inner instanceof Expression.Constant constant && !isSendable(constant)) {
      return null;
    } else {
      parameters.add(expression);
      sql =
          Template.call(
              builder,
              source.parameter(type),
              builder.makeDynamicParam(Template.type(builder), parameters.size() - 1));
    }
    return new Term(sql, Term.Role.VALUE, type, null, true, "a value");
  }

  private boolean isSendable(Expression.Constant constant) {
    return switch (constant.value()) {
      case null -> true;
      case byte[] text when constant.type().isCharacter() ->
          new String(text, StandardCharsets.UTF_8).indexOf(0) < 0;
      case Object value -> source.dialect().holds(constant.type(), value);
    };
  }

  /** A parameter is computed before any row is read, where no condition guards its divisor. */
  private static boolean divides(Expression expression) {
    return switch (expression) {
      case Expression.Call call ->
          call.function() == ArithmeticOperator.DIVIDE
              || call.function() == ArithmeticOperator.MODULO
              || call.arguments().stream().anyMatch(TermTranslator::divides);
      case Expression.Cast cast -> divides(cast.operand());
      default -> false;
    };
  }

  private @Nullable Term arithmetic(Expression.Call call) {
    Term left = value(call.arguments().get(0));
    Term right = value(call.arguments().get(1));
    if (left == null
        || right == null
        || !Stream.of(left, right)
            .allMatch(term -> term.comparable() && Capabilities.isExact(term.type()))) {
      return null;
    }
    DataType type = call.type();
    String form;
    if (Casts.isInteger(type)) {
      form = source.integerOperand(type);
    } else {
      int scale =
          call.function() == ArithmeticOperator.MULTIPLY
              ? scale(left.type()) + scale(right.type())
              : Math.max(scale(left.type()), scale(right.type()));
      // Without a fraction in an operand, the source might compute with integers.
      form =
          type.kind() == TypeKind.DECIMAL
                  && scale > 0
                  && type.scale() >= scale
                  && source.computesDecimals(type)
              ? "%s"
              : null;
    }
    if (form == null) {
      return null;
    }
    RexNode sql =
        call(
            requireNonNull(ARITHMETIC.get(call.function())),
            Template.call(builder, form, left.sql()),
            Template.call(builder, form, right.sql()));
    return new Term(
        sql, Term.Role.COMPUTED, type, null, true, "a value computed from " + left.title());
  }

  /** Whether a cast changes no value, so that the source compares the same without it. */
  private static boolean keepsValues(DataType from, DataType to) {
    if (Capabilities.isExact(from)) {
      return to.equals(DataType.NUMERIC)
          || (Casts.isInteger(to) && Casts.isInteger(from) && to.kind().compareTo(from.kind()) >= 0)
          || (to.kind() == TypeKind.DECIMAL
              && to.scale() >= scale(from)
              && integerDigits(to) >= integerDigits(from));
    }
    return from.kind() == TypeKind.VARCHAR && to.equals(DataType.VARCHAR);
  }

  private static int scale(DataType type) {
    return type.kind() == TypeKind.DECIMAL ? type.scale() : 0;
  }

  private static int integerDigits(DataType type) {
    return switch (type.kind()) {
      case TINYINT -> 3;
      case SMALLINT -> 5;
      case INTEGER -> 10;
      case BIGINT -> 19;
      default -> type.precision() - type.scale();
    };
  }

  private RexNode call(SqlOperator operator, RexNode... operands) {
    return builder.makeCall(Template.type(builder), operator, List.of(operands));
  }
}
