package io.phenixdb.planner.plan.physical;

import io.phenixdb.parser.datetime.DatetimeParser;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Distinguishes immutable expressions from those that depend on the time, the session or random
 * numbers. Only immutable ones can be stored. Stateless.
 */
public final class Immutability {
  /** These write an interval without regard to {@code intervalstyle}. */
  private static final Set<ScalarFunction> OWN_FORMATS =
      Set.of(TextFunction.TO_CHAR, ValueFunction.STANDARD_TEXT);

  private Immutability() {}

  /** Whether an expression has the same value for the same row, at any time and for anyone. */
  public static boolean isImmutable(Expression expression) {
    return switch (expression) {
      case Expression.Call call -> isImmutable(call) && areImmutable(call.arguments());
      case Expression.Cast cast -> isImmutable(cast) && isImmutable(cast.operand());
      case Expression.Case _, Expression.InList _ -> areImmutable(Operands.of(expression));
      case Expression.Column column -> true;
      case Expression.Constant constant -> true;
      case Expression.Parameter parameter -> false;
      case Expression.ScalarSubquery subquery -> false;
      case Expression.ExistsSubquery subquery -> false;
      case Expression.NextValue next -> false;
    };
  }

  /** Whether an expression has one value throughout a statement, whatever the row is. */
  public static boolean isSteadyInStatement(Expression expression) {
    return switch (expression) {
      case Expression.Call call ->
          call.function().isSteadyFor(Stability.STATEMENT)
              && call.arguments().stream().allMatch(Immutability::isSteadyInStatement);
      case Expression.Cast cast -> isSteadyInStatement(cast.operand());
      case Expression.Constant constant -> true;
      case Expression.Parameter parameter -> true;
      case Expression.ScalarSubquery subquery -> true;
      case Expression.ExistsSubquery subquery -> true;
      case Expression.Case choice -> false;
      case Expression.InList list -> false;
      case Expression.Column column -> false;
      case Expression.NextValue next -> false;
    };
  }

  private static boolean areImmutable(List<Expression> expressions) {
    return expressions.stream().allMatch(Immutability::isImmutable);
  }

  /** A moment as anything else depends on the session's time zone, and "today" on the clock. */
  private static boolean isImmutable(Expression.Cast cast) {
    if (showsInterval(cast.operand().type(), cast.type())
        || (!(cast.operand() instanceof Expression.Constant)
            && usesZone(cast.operand().type(), cast.type()))) {
      return false;
    }
    return (isMoment(cast.operand()) == isMoment(cast)
            || isNull(cast.operand())
            || readsText(cast, DatetimeParser::isFixedInstant))
        && !readsText(cast, DatetimeParser::isRelative);
  }

  /** Whether a conversion gives a zone to a time, or takes it from elements, fields or bounds. */
  private static boolean usesZone(DataType from, DataType to) {
    return (holdsTimeWithZone(to) && !holdsTimeWithZone(from))
        || ((holdsMoments(from) || holdsMoments(to)) && !zones(from).equals(zones(to)));
  }

  private static boolean holdsTimeWithZone(DataType type) {
    return type.parts().anyMatch(part -> part.is(ExtendedKind.TIMETZ));
  }

  /** Whether an interval becomes a text, which follows {@code intervalstyle}. */
  private static boolean showsInterval(DataType from, DataType to) {
    return from.parts().anyMatch(Parameters::isAnyInterval)
        && to.parts().noneMatch(Parameters::isAnyInterval)
        && to.parts().anyMatch(part -> part.isCharacter() || part.kind() == TypeKind.JSON);
  }

  private static List<Boolean> zones(DataType type) {
    return type.parts()
        .filter(part -> part.component() == null && part.row() == null)
        .map(part ->
            part.kind() == TypeKind.TIMESTAMP_TZ
                || part.is(ExtendedKind.TSTZRANGE)
                || part.is(ExtendedKind.TSTZMULTIRANGE))
        .toList();
  }

  /** Whether it is an array, a row or a range with timestamps with time zone in it. */
  private static boolean holdsMoments(DataType type) {
    return type.kind() != TypeKind.TIMESTAMP_TZ && zones(type).contains(true);
  }

  /** Whether a cast reads a constant date or time whose value differs between sessions. */
  public static boolean readsSessionText(Expression.Cast cast) {
    return readsText(cast, DatetimeParser::dependsOnSession);
  }

  private static boolean readsText(Expression.Cast cast, Predicate<String> test) {
    return switch (cast.type().kind()) {
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ ->
          cast.operand() instanceof Expression.Constant(byte[] text, DataType _)
              && test.test(new String(text, StandardCharsets.UTF_8));
      default -> false;
    };
  }

  /** Whether it is a timestamp with time zone, or a range that is made of such. */
  private static boolean isMoment(Expression expression) {
    return expression.type().kind() == TypeKind.TIMESTAMP_TZ
        || (expression instanceof Expression.Call call
            && call.type().is(ExtendedKind.TSTZRANGE)
            && call.arguments().stream().anyMatch(Immutability::isMoment));
  }

  private static boolean isNull(Expression expression) {
    return expression instanceof Expression.Constant constant && constant.value() == null;
  }

  private static boolean isImmutable(Expression.Call call) {
    boolean zoned = isMoment(call) || call.arguments().stream().anyMatch(Immutability::isMoment);
    // A text shows the moments inside a value in the session's zone, and intervals in its style.
    zoned |=
        (call.type().isCharacter() || call.type().kind() == TypeKind.JSON)
            && call.function() != RowValueFunction.FIELD
            && call.arguments().stream()
                .anyMatch(argument ->
                    holdsMoments(argument.type())
                        || (showsInterval(argument.type(), call.type())
                            && !OWN_FORMATS.contains(call.function())));
    return switch (call.function()) {
      // These compare moments, or choose among them.
      case LogicOperator operator -> true;
      case InterpretedFunction routine -> isImmutable(routine.definition());
      case RegisteredFunction function -> function.isSteadyFor(Stability.IMMUTABLE);
      case ValueFunction.GREATEST, ValueFunction.LEAST, DatetimeFunction.TIMEZONE -> true;
      // These only name a value, which is judged as an argument.
      case ValueFunction.LET, ValueFunction.LET_VALUE -> true;
      // Its zone is an argument, or UTC.
      case DatetimeFunction.TIME_BUCKET, DatetimeFunction.DATE_TRUNC_IN_ZONE -> true;
      // A number of seconds needs no zone, but a text with its format does.
      case DatetimeFunction.TO_TIMESTAMP -> call.arguments().size() == 1;
      // These use no zone.
      case ArrayFunction.ARRAY,
          ArrayFunction.ARRAY_ELEMENT,
          DatetimeFunction.DATE_BIN,
          DatetimeFunction.ISFINITE ->
          true;

      case LibraryFunction function when !function.mayUseTimeZone() ->
          function.isSteadyFor(Stability.IMMUTABLE);
      default -> call.function().isSteadyFor(Stability.IMMUTABLE) && !zoned;
    };
  }

  /** A function without a declared volatility is immutable if it uses only its arguments. */
  private static boolean isImmutable(FunctionDefinition function) {
    FunctionDefinition.Volatility declared = function.traits().volatility();
    return declared == null
        ? function.language() == FunctionDefinition.Language.PLPGSQL
            && Body.ofPlpgsql(function.body()).computesOnly()
        : declared == FunctionDefinition.Volatility.IMMUTABLE;
  }
}
