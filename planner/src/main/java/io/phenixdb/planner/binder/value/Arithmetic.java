package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.PhenixTypeSystem;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * The operators {@code + - * / %} for the types whose result depends on the operands' precision:
 * integers, DECIMAL, floating-point numbers, dates, times and the two narrow interval types. The
 * other types declare overloads. Confined to one statement.
 */
final class Arithmetic {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private final Coercion coercion;
  private final Expressions make;

  /** Arithmetic over a statement's conversions. */
  Arithmetic(Coercion coercion) {
    this.coercion = coercion;
    this.make = coercion.make();
  }

  /** The operands with types for those that are untyped, as far as the other one decides that. */
  List<RexNode> typed(ArithmeticOperator operator, RexNode left, RexNode right) {
    return List.of(beside(operator, left, right), beside(operator, right, left));
  }

  private RexNode beside(ArithmeticOperator operator, RexNode value, RexNode other) {
    DataType known = typeOf(other);
    String text = Untyped.textOf(value);
    if (Casts.isText(typeOf(value)) && known.isNumeric()) {
      return coercion.convert(value, known.kind() == TypeKind.DECIMAL ? DataType.NUMERIC : known);
    }
    if (!Expressions.isFlexible(value)) {
      return value;
    }
    boolean adds = operator == ArithmeticOperator.ADD;
    boolean subtracts = operator == ArithmeticOperator.SUBTRACT;
    RelDataType type =
        switch (known.kind()) {
          case NULL -> text != null ? make.type(Literals.decimalType(text), false) : null;
          case TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL, REAL, DOUBLE -> other.getType();
          case DATE ->
              !adds
                  ? other.getType()
                  : make.type(
                      text == null || Literals.decimalType(text).kind() == TypeKind.DECIMAL
                          ? DataType.INTEGER
                          : DataType.INTERVAL_MICROS,
                      false);
          case TIME, TIMESTAMP, TIMESTAMP_TZ ->
              adds
                  ? make.type(DataType.INTERVAL_MICROS, false)
                  : subtracts ? other.getType() : make.type(DataType.DOUBLE, false);
          case INTERVAL_MONTH, INTERVAL_MICROS ->
              adds || subtracts ? make.type(known, false) : make.type(DataType.DOUBLE, false);
          case EXTENDED ->
              known.is(ExtendedKind.CIDR) && subtracts
                  ? make.type(DataType.INET, false)
                  : known.isNumeric() ? other.getType() : null;
          default -> null;
        };
    if (type == null) {
      return value;
    }
    return Untyped.of(value) != null ? coercion.like(value, type) : coercion.convert(value, type);
  }

  /** The result, or null if the operands have other types. */
  @Nullable RexNode apply(ArithmeticOperator operator, RexNode left, RexNode right) {
    DataType first = typeOf(left);
    DataType second = typeOf(right);
    boolean inexact =
        first.isNumeric()
            && second.isNumeric()
            && (first.layout() == Layout.DOUBLE || second.layout() == Layout.DOUBLE);
    if (!inexact && (first.kind() == TypeKind.EXTENDED || second.kind() == TypeKind.EXTENDED)) {
      return null;
    }
    if (RexLiteral.isNullLiteral(left)
        && RexLiteral.isNullLiteral(right)
        && Expressions.isFlexible(left)) {
      return left;
    }
    if (first.isNumeric() && second.isNumeric()) {
      return ofNumbers(operator, left, right);
    }
    if ((Casts.isInterval(first) || Casts.isInterval(second))
        && !isDatetime(first)
        && !isDatetime(second)) {
      return null;
    }
    return switch (operator) {
      case ADD -> sum(left, right) instanceof RexNode sum ? sum : sum(right, left);
      case SUBTRACT -> difference(left, right);
      default -> null;
    };
  }

  private RexNode ofNumbers(ArithmeticOperator operator, RexNode left, RexNode right) {
    DataType common = Objects.requireNonNull(WiderTypes.of(typeOf(left), typeOf(right)));
    if (common.kind() == TypeKind.DECIMAL && operator == ArithmeticOperator.DIVIDE) {
      return make.call(NumericFunction.NUMERIC_DIVIDE, DataType.NUMERIC, left, right);
    }
    if (common.kind() == TypeKind.DECIMAL) {
      RexNode first = asDecimal(left);
      RexNode second = asDecimal(right);
      DataType type = decimalType(operator, first.getType(), second.getType());
      boolean rounds =
          operator == ArithmeticOperator.MULTIPLY
              && type.scale() < typeOf(first).scale() + typeOf(second).scale();
      return rounds
          ? make.call(NumericFunction.NUMERIC_MULTIPLY, DataType.NUMERIC, left, right)
          : make.call(operator, type, first, second);
    }
    return make.call(
        operator, common, coercion.convert(left, common), coercion.convert(right, common));
  }

  private RexNode asDecimal(RexNode number) {
    return coercion.convert(number, WiderTypes.asDecimal(typeOf(number)));
  }

  private DataType decimalType(ArithmeticOperator operator, RelDataType left, RelDataType right) {
    PhenixTypeSystem rules = PhenixTypeSystem.INSTANCE;
    return TypeMapping.dataType(
        Objects.requireNonNull(
            switch (operator) {
              case MULTIPLY -> rules.deriveDecimalMultiplyType(make.types(), left, right);

              case MODULO -> rules.deriveDecimalModType(make.types(), left, right);
              default -> rules.deriveDecimalPlusType(make.types(), left, right);
            }));
  }

  private @Nullable RexNode sum(RexNode left, RexNode right) {
    if (typeOf(left).kind() == TypeKind.DATE && typeOf(right).kind() == TypeKind.TIME) {
      return shifted(left, sinceMidnight(right), true);
    }
    return combined(ArithmeticOperator.ADD, left, right);
  }

  private @Nullable RexNode difference(RexNode left, RexNode right) {
    DataType first = typeOf(left);
    DataType second = typeOf(right);
    if (first.kind() == TypeKind.DATE && second.kind() == TypeKind.DATE) {
      return coercion.convert(
          make.call(DatetimeFunction.TIMESTAMPDIFF, DataType.BIGINT, make.text("DAY"), right, left),
          DataType.INTEGER);
    }
    if (Casts.isMoment(first) && second.kind() == TypeKind.TIME) {
      return shifted(left, sinceMidnight(right), false);
    }
    if (first.kind() == TypeKind.TIME && second.kind() == TypeKind.TIME) {
      // Only INTERVAL keeps 24 hours apart from a day.
      return null;
    }
    if (isDatetime(first)
        && isDatetime(second)
        && WiderTypes.of(first, second) instanceof DataType common) {
      return make.call(
          DatetimeFunction.DATETIME_DIFFERENCE,
          DataType.INTERVAL_MICROS,
          coercion.convert(left, common),
          coercion.convert(right, common));
    }
    return combined(ArithmeticOperator.SUBTRACT, left, right);
  }

  /** A date or time and an interval, or a date and a number of days. */
  private @Nullable RexNode combined(ArithmeticOperator operator, RexNode left, RexNode right) {
    DataType first = typeOf(left);
    DataType second = typeOf(right);
    boolean plus = operator == ArithmeticOperator.ADD;
    if (first.kind() == TypeKind.DATE && Casts.isInteger(second)) {
      RexNode day =
          make.builder().makeConstant(MICROS_PER_DAY, IntervalTypes.of(make, true, false));
      RexNode days =
          make.call(
              ArithmeticOperator.MULTIPLY,
              make.type(day.getType(), right.getType().isNullable()),
              List.of(day, coercion.convert(right, DataType.BIGINT)));
      return make.call(
          plus ? DatetimeFunction.DATETIME_PLUS : DatetimeFunction.DATETIME_MINUS,
          DataType.DATE,
          left,
          days);
    }
    return Casts.isInterval(second) && isDatetime(first) ? shifted(left, right, plus) : null;
  }

  private RexNode shifted(RexNode moment, RexNode interval, boolean plus) {
    DataType given = typeOf(moment);
    DataType type =
        switch (given.kind()) {
          case TIME -> DataType.TIME;
          case DATE, TIMESTAMP -> DataType.TIMESTAMP;
          default -> DataType.TIMESTAMP_TZ;
        };
    boolean onTheClock =
        type.kind() == TypeKind.TIMESTAMP_TZ && IntervalTypes.hasDays(interval.getType());
    DatetimeFunction function =
        onTheClock
            ? plus ? DatetimeFunction.DAYS_PLUS : DatetimeFunction.DAYS_MINUS
            : plus ? DatetimeFunction.DATETIME_PLUS : DatetimeFunction.DATETIME_MINUS;
    return make.call(
        function,
        type,
        given.kind() == type.kind() ? moment : coercion.convert(moment, type),
        interval);
  }

  private RexNode sinceMidnight(RexNode time) {
    RelDataType type = make.type(IntervalTypes.of(make, false, true), time.getType().isNullable());
    return make.call(
        DatetimeFunction.DATETIME_DIFFERENCE,
        type,
        List.of(time, make.builder().makeConstant(0L, time.getType())));
  }

  private static boolean isDatetime(DataType type) {
    return Casts.isMoment(type) || type.kind() == TypeKind.TIME;
  }
}
