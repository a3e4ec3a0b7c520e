package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Sets the parameters of remote statements. A value that the source would change is an error. */
record ValueBinder(SourceDialect dialect) {
  private static final TextOutput UTC = TextOutput.postgres(ZoneOffset.UTC);

  /** SQLite keeps a number with a fraction as a double. */
  private static final int SQLITE_DIGITS = 15;

  /** The SQL for a parameter that is stored in a column. */
  String placeholder(SourceColumn column) {
    if (dialect == SourceDialect.MYSQL && column.typeName().equals("timestamp")) {
      return MySqlLocalTime.INSTANT;
    }
    return dialect == SourceDialect.H2 && column.typeName().equals("json") ? "? FORMAT JSON" : "?";
  }

  /** Sets a parameter to a value in layout form. */
  void bind(PreparedStatement statement, int index, DataType type, @Nullable Object value)
      throws SQLException {
    if (dialect == SourceDialect.POSTGRESQL) {
      // A text without a type takes that of its column or cast.
      statement.setObject(
          index, value == null ? null : ValueText.of(type, value, UTC), Types.OTHER);
    } else if (value == null) {
      statement.setNull(
          index,
          dialect == SourceDialect.OTHER
              ? statement.getParameterMetaData().getParameterType(index)
              : Types.NULL);
    } else {
      statement.setObject(index, object(type, value));
    }
  }

  private Object object(DataType type, Object value) {
    if (!dialect.holds(type, value)) {
      throw unfit(SqlState.DATETIME_FIELD_OVERFLOW, type, value);
    }
    return switch (type.kind()) {
      case BOOLEAN -> (Long) value != 0;
      case TINYINT, SMALLINT, INTEGER, BIGINT, VARBINARY -> value;
      case REAL, DOUBLE -> floating(type, (Double) value);
      case DECIMAL -> decimal(type, value, Decimals.of(value, type));
      case TIMESTAMP_TZ ->
          ValueText.of(dialect == SourceDialect.MYSQL ? DataType.TIMESTAMP : type, value, UTC);
      case ARRAY ->
          dialect != SourceDialect.H2
              ? ValueText.of(type, value, UTC)
              : Arrays.stream((Object[]) value)
                  .map(each -> each == null ? null : object(requireNonNull(type.component()), each))
                  .toArray();
      case EXTENDED -> extended(type, value);
      default -> ValueText.of(type, value, UTC);
    };
  }

  private Object floating(DataType type, Double value) {
    if (dialect == SourceDialect.MYSQL
        ? !Double.isFinite(value)
        : dialect == SourceDialect.SQLITE && value.isNaN()) {
      throw unfit(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, type, value);
    }
    return value;
  }

  private Object decimal(DataType type, Object value, BigDecimal number) {
    if (dialect == SourceDialect.SQLITE
        && number.stripTrailingZeros().precision() > SQLITE_DIGITS) {
      throw unfit(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, type, value);
    }
    return number;
  }

  private Object extended(DataType type, Object value) {
    String text = ValueText.of(type, value, UTC);
    if (dialect == SourceDialect.PHENIXDB) {
      return text;
    }
    if (type.is(ExtendedKind.NUMERIC)) {
      return decimal(type, value, CastText.parseDecimal(text, type));
    } else if (!type.is(ExtendedKind.INTERVAL) || dialect != SourceDialect.H2) {
      return text;
    }
    Interval interval = Interval.decode((byte[]) value);
    if (interval.months() != 0 && interval.dayTimeMicros() != 0) {
      throw unfit(SqlState.INTERVAL_FIELD_OVERFLOW, type, value);
    }
    return interval.months() != 0
        ? Period.ofMonths(interval.months())
        : Duration.of(interval.dayTimeMicros(), ChronoUnit.MICROS);
  }

  private static DatabaseException unfit(SqlState state, DataType type, Object value) {
    return new DatabaseException(
        state, "the source cannot hold the value " + ValueText.of(type, value, UTC));
  }
}
