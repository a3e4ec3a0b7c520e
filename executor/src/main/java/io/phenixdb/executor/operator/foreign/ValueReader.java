package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.codec.ArrayText;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.parser.datetime.IntervalField;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads one column of a remote result as a local type. Values travel as the source's texts, which
 * no time zone or calendar of a driver changes. A value that a cast would round or truncate is an
 * error.
 */
final class ValueReader {
  private static final DatetimeInput UTC = DatetimeInput.in(ZoneOffset.UTC);
  private static final int MICROSECOND_DIGITS = 6;
  private static final char REPLACEMENT_CHARACTER = 0xFFFD;
  private static final String H2_INTERVAL = "INTERVAL '";

  private final SourceDialect dialect;
  private final DataType type;
  private final int column;
  private final Form form;

  /** How the driver is asked for a value. */
  private enum Form {
    TEXT,
    BYTES,
    OBJECT,
    ARRAY
  }

  ValueReader(SourceDialect dialect, DataType type, ResultSetMetaData metadata, int column)
      throws SQLException {
    this.dialect = dialect;
    this.type = type;
    this.column = column;
    this.form =
        switch (dialect) {
          case POSTGRESQL, PHENIXDB -> Form.TEXT;
          case SQLITE -> Form.OBJECT;
          case MYSQL, H2, OTHER -> form(metadata, column);
        };
  }

  private static Form form(ResultSetMetaData metadata, int column) throws SQLException {
    return switch (metadata.getColumnType(column)) {
      case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
          metadata.getColumnTypeName(column).equalsIgnoreCase("uuid") ? Form.TEXT : Form.BYTES;
      case Types.ARRAY -> Form.ARRAY;
      default -> Form.TEXT;
    };
  }

  /** The value of the current row in layout form. */
  @Nullable Object read(ResultSet row) throws SQLException {
    return switch (form) {
      case TEXT -> row.getString(column) instanceof String text ? ofText(text, type) : null;
      case BYTES -> row.getBytes(column) instanceof byte[] bytes ? ofBytes(bytes) : null;
      case ARRAY -> row.getArray(column) instanceof Array array ? ofArray(array) : null;
      case OBJECT ->
          switch (row.getObject(column)) {
            case null -> null;
            case byte[] bytes -> ofBytes(bytes);
            // The driver puts that character in the place of invalid bytes.
            case String text when text.indexOf(REPLACEMENT_CHARACTER) >= 0 ->
                ofText(decoded(row.getBytes(column)), type);
            case Object other -> ofText(other.toString(), type);
          };
    };
  }

  /** The memory that a value in layout form takes, roughly. */
  static long sizeBytes(@Nullable Object value) {
    return switch (value) {
      case byte[] bytes -> bytes.length;
      case float[] vector -> (long) Float.BYTES * vector.length;
      case Object[] elements -> Arrays.stream(elements).mapToLong(ValueReader::sizeBytes).sum();
      case null, default -> Long.BYTES;
    };
  }

  private Object ofBytes(byte[] bytes) {
    if (type.kind() != TypeKind.VARBINARY) {
      return ofText(decoded(bytes), type);
    } else if (type.precision() != DataType.UNBOUNDED && bytes.length > type.precision()) {
      throw new DatabaseException(
          SqlState.STRING_DATA_RIGHT_TRUNCATION, bytes.length + " bytes are too many for " + type);
    }
    return bytes;
  }

  private static String decoded(byte[] bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE, "the value is not valid UTF-8", e);
    }
  }

  private Object ofArray(Array array) throws SQLException {
    if (type.component() == null) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH, "the source has an array, which does not fit " + type);
    }
    List<@Nullable Object> elements = new ArrayList<>();
    try (ResultSet rows = array.getResultSet()) {
      ValueReader reader = new ValueReader(dialect, type.component(), rows.getMetaData(), 2);
      while (rows.next()) {
        elements.add(reader.read(rows));
      }
    }
    return elements.toArray();
  }

  private Object ofText(String text, DataType as) {
    return switch (as.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          CastText.parse(
              text.indexOf('.') < 0 ? text : exact(text, as, 0).toPlainString(), as, UTC);
      case DECIMAL -> Decimals.box(exact(text, as, as.scale()), as);
      case REAL -> real(text, as);
      case CHAR, VARCHAR -> characters(text, as);
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ -> datetime(text, as);
      case VARBINARY ->
          dialect == SourceDialect.POSTGRESQL || dialect == SourceDialect.PHENIXDB
              ? CastText.parse(text, as, UTC)
              : ofBytes(text.getBytes(StandardCharsets.UTF_8));
      case ARRAY ->
          ArrayText.split(text, as).stream()
              .map(each -> each == null ? null : ofText(each, requireNonNull(as.component())))
              .toArray();
      case EXTENDED -> extended(text, as);
      default -> CastText.parse(text, as, UTC);
    };
  }

  private static BigDecimal exact(String text, DataType as, int scale) {
    BigDecimal number = CastText.parseDecimal(text, as);
    BigDecimal rounded =
        number.scale() > scale ? number.setScale(scale, RoundingMode.DOWN) : number;
    if (rounded.compareTo(number) != 0) {
      throw inexact(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, text, as);
    }
    return rounded;
  }

  /** The text must be that of a float, or that of the double which equals it. */
  private static Object real(String text, DataType as) {
    double value = (Double) CastText.parse(text, as, UTC);
    double written = (Double) CastText.parse(text, DataType.DOUBLE, UTC);
    if (Double.isFinite(value) && value != written) {
      BigDecimal digits = new BigDecimal(text.strip()).stripTrailingZeros();
      if (new BigDecimal(value).subtract(digits).abs().compareTo(digits.ulp()) >= 0) {
        throw inexact(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, text, as);
      }
    }
    return value;
  }

  private Object characters(String text, DataType as) {
    // Only a source in Java can hold half of a surrogate pair.
    if (dialect == SourceDialect.H2 && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new DatabaseException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE, "the value is not valid Unicode");
    }
    if (as.kind() == TypeKind.VARCHAR
        && as.precision() != DataType.UNBOUNDED
        && text.codePointCount(0, text.length()) > as.precision()) {
      throw new DatabaseException(
          SqlState.STRING_DATA_RIGHT_TRUNCATION, "the value is too long for " + as);
    }
    return CastText.fitText(text, as, false);
  }

  private static Object datetime(String text, DataType as) {
    if (text.startsWith("0000-00-00")) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "the source has the zero date " + text + "; declare the column as TEXT to read it");
    }
    long value = UTC.parse(text, as);
    boolean exact =
        fractionDigits(text)
            <= (as.kind() == TypeKind.DATE ? 0 : Math.min(as.precision(), MICROSECOND_DIGITS));
    // A date must have no time of day, and a timestamp no offset.
    if (as.kind() == TypeKind.DATE && text.indexOf(':') > 0) {
      exact &= UTC.parse(text, DataType.TIMESTAMP_TZ) == value * TimeUnit.DAYS.toMicros(1);
    } else if (as.kind() == TypeKind.TIMESTAMP && hasOffset(text)) {
      exact &= UTC.parse(text, DataType.TIMESTAMP_TZ) == value;
    }
    if (!exact) {
      throw inexact(SqlState.DATETIME_FIELD_OVERFLOW, text, as);
    }
    return value;
  }

  private static boolean hasOffset(String text) {
    int time = text.indexOf(':');
    return time > 0 && (text.indexOf('+', time) > 0 || text.indexOf('-', time) > 0);
  }

  /** The digits of the fraction of a second, without trailing zeros. */
  private static int fractionDigits(String text) {
    int point = text.indexOf('.');
    int digits = 0;
    for (int i = point + 1;
        point >= 0 && i < text.length() && Character.isDigit(text.charAt(i));
        i++) {
      digits = text.charAt(i) == '0' ? digits : i - point;
    }
    return digits;
  }

  private Object extended(String text, DataType as) {
    if (as.is(ExtendedKind.NUMERIC)
        && as.precision() != DataType.UNBOUNDED
        && !text.equals("NaN")) {
      var _ = exact(text, as, as.scale());
    } else if ((as.is(ExtendedKind.INTERVAL) || as.is(ExtendedKind.TIMETZ))
        && fractionDigits(text) > MICROSECOND_DIGITS) {
      throw inexact(SqlState.DATETIME_FIELD_OVERFLOW, text, as);
    }
    if (!as.is(ExtendedKind.INTERVAL)) {
      return CastText.parse(text, as, UTC);
    } else if (text.startsWith(H2_INTERVAL)) {
      int end = text.lastIndexOf('\'');
      String[] fields = text.substring(end + 1).strip().split(" ", -1);
      return UTC.interval(
              text.substring(H2_INTERVAL.length(), end),
              IntervalField.valueOf(fields[0]),
              IntervalField.valueOf(fields[fields.length - 1]))
          .encode();
    }
    // PostgreSQL gives each field a sign of its own.
    return CastText.parse(
        text,
        as,
        dialect == SourceDialect.POSTGRESQL || dialect == SourceDialect.PHENIXDB
            ? new DatetimeInput(UTC.zone(), UTC.order(), UTC.clock(), false)
            : UTC);
  }

  private static DatabaseException inexact(SqlState state, String text, DataType as) {
    return new DatabaseException(state, "the value " + text + " would change as " + as);
  }
}
