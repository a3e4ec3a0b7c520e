package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAbstractDateTimeLiteral;
import org.apache.calcite.sql.SqlBinaryStringLiteral;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.BitString;

/** Binds literals. Confined to one statement. */
final class LiteralBinder {
  private static final int MAX_DATETIME_CHARACTERS = 1_000;

  private final Coercion coercion;
  private final Expressions make;

  LiteralBinder(Coercion coercion) {
    this.coercion = coercion;
    this.make = coercion.make();
  }

  RexNode bind(SqlLiteral literal) {
    return switch (literal) {
      case SqlCharStringLiteral text -> Untyped.literal(make, text.getValueAs(String.class), text);
      case SqlNumericLiteral number ->
          coercion
              .literals()
              .number(number.getValueAs(BigDecimal.class), number.isExact() && number.isInteger());
      case SqlIntervalLiteral interval -> interval(interval);
      case SqlUnknownLiteral typed -> tagged(typed);
      case SqlAbstractDateTimeLiteral moment ->
          read(
              moment.toFormattedString(),
              TypeMapping.dataType(make.types().createSqlType(moment.getTypeName())),
              moment);
      case SqlBinaryStringLiteral bytes -> binary(bytes);
      default -> other(literal);
    };
  }

  /**
   * PostgreSQL applies a leading minus to the days alone, and reads SECOND(2) as two fractional
   * digits.
   */
  private RexNode interval(SqlIntervalLiteral literal) {
    IntervalText fields = IntervalLiterals.value(literal);
    SqlIntervalLiteral.IntervalValue written =
        literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    SqlIntervalQualifier qualifier = written.getIntervalQualifier();
    if (qualifier.getStartUnit() == TimeUnit.DAY
        && written.getSign() > 0
        && written.getIntervalLiteral().strip().startsWith("-")
        && fields.micros() < 0) {
      Duration time = Duration.of(-fields.micros(), ChronoUnit.MICROS);
      return coercion
          .literals()
          .interval(
              String.format(
                  Locale.ROOT,
                  "-%d %d:%02d:%02d.%06d",
                  -fields.days(),
                  time.toHours(),
                  time.toMinutesPart(),
                  time.toSecondsPart(),
                  time.toNanosPart() / 1000),
              literal,
              false);
    }
    int digits = qualifier.getStartPrecisionPreservingDefault();
    if (qualifier.getStartUnit() == TimeUnit.SECOND
        && qualifier.useDefaultFractionalSecondPrecision()
        && digits >= 0) {
      fields = fields.roundedTo(Math.min(digits, DatetimeField.MAX_SCALE));
    }
    return coercion.literals().interval(fields, literal.getTypeName().isYearMonth());
  }

  private RexNode other(SqlLiteral literal) {
    return switch (literal.getValue()) {
      case null ->
          make.nullOf(
              literal.getTypeName() == SqlTypeName.BOOLEAN ? DataType.BOOLEAN : DataType.NULL);
      case Boolean truth -> make.truth(truth);
      case Enum<?> symbol -> make.text(symbol.name());
      case UUID uuid -> read(uuid.toString(), DataType.UUID, literal);
      default ->
          throw StatementErrors.unsupported(
              literal, "the literal " + literal + " is not supported", null);
    };
  }

  private RexNode binary(SqlBinaryStringLiteral literal) {
    BitString bits = literal.getValueAs(BitString.class);
    if (bits.getBitCount() % Byte.SIZE != 0) {
      throw StatementErrors.at(
          literal,
          SqlState.INVALID_TEXT_REPRESENTATION,
          "a binary literal needs an even number of hexadecimal digits");
    }
    return make.builder().makeConstant(bits.getAsByteArray(), make.type(DataType.VARBINARY, false));
  }

  /** A string after the name of its type. */
  private RexNode tagged(SqlUnknownLiteral literal) {
    if (literal.getValue().length() > MAX_DATETIME_CHARACTERS) {
      throw StatementErrors.at(
          literal,
          SqlState.INVALID_DATETIME_FORMAT,
          "a %s literal is longer than the limit of %s characters"
              .formatted(literal.tag, MAX_DATETIME_CHARACTERS));
    }
    if (literal.tag.equals("INTERVAL")) {
      return coercion.literals().interval(literal.getValue(), literal, false);
    }
    DataType type =
        switch (literal.tag) {
          case "DATE" -> DataType.DATE;
          case "TIME" -> DataType.TIME;
          case "TIME WITH TIME ZONE", "TIME WITH LOCAL TIME ZONE" -> DataType.TIMETZ;
          case "TIMESTAMP", "DATETIME" -> DataType.TIMESTAMP;
          case "TIMESTAMP WITH TIME ZONE", "TIMESTAMP WITH LOCAL TIME ZONE" ->
              DataType.TIMESTAMP_TZ;
          case "UUID" -> DataType.UUID;
          default ->
              throw StatementErrors.unsupported(
                  literal, "a literal of type " + literal.tag + " is not supported", null);
        };
    return read(literal.getValue(), type, literal);
  }

  private RexNode read(String text, DataType type, SqlNode place) {
    return coercion.convert(Untyped.literal(make, text, place), type);
  }

  /** A literal with months and with days or time. */
  RexNode sum(SqlCall sum) {
    IntervalText months = IntervalLiterals.value(sum.operand(0));
    IntervalText rest = IntervalLiterals.value(sum.operand(1));
    return coercion
        .literals()
        .interval(new IntervalText(months.months(), rest.days(), rest.micros()), false);
  }

  /** The name of a field, as in {@code EXTRACT(YEAR FROM x)}. */
  RexNode unit(SqlIntervalQualifier unit) {
    return make.text(unit.timeFrameName == null ? unit.getUnit().name() : unit.timeFrameName);
  }
}
