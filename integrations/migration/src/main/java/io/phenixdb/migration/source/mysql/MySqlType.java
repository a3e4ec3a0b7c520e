package io.phenixdb.migration.source.mysql;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.ValueKind;
import io.phenixdb.migration.source.ForeignSql;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A column type of MySQL or MariaDB. It converts values to PostgreSQL's text form, from a query and
 * from the binary log alike, and back. Immutable.
 */
final class MySqlType {
  static final String CHARACTER_SET = " character set ";
  private static final String UTC = "+00";
  private static final int LONGEST_LABEL = 63;
  private static final Map<String, Integer> INTEGER_BITS =
      Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32, "bigint", 64);

  private enum Family {
    INTEGER,
    DECIMAL,
    FLOAT,
    DOUBLE,
    BOOLEAN,
    BIT,
    YEAR,
    DATE,
    TIME,
    DATETIME,
    TIMESTAMP,
    TEXT,
    ENUM,
    SET,
    JSON,
    UUID,
    INET,
    BYTES
  }

  private final String name;
  private final List<String> arguments = new ArrayList<>();
  private final boolean unsigned;
  private final String characterSet;
  private final Family family;

  /** Parses a column's type, followed by {@link #CHARACTER_SET} and a name if it has one. */
  MySqlType(String declaration) {
    List<ForeignSql.Token> tokens =
        new ForeignSql(ForeignSql.Dialect.MYSQL, "").tokens(declaration);
    for (ForeignSql.Token token : tokens) {
      if (token.kind() == ForeignSql.Kind.STRING
          || (token.kind() == ForeignSql.Kind.WORD && Character.isDigit(token.text().charAt(0)))) {
        arguments.add(token.text());
      }
    }
    this.name = tokens.getFirst().text();
    this.unsigned = tokens.stream().anyMatch(token -> token.is("unsigned"));
    this.characterSet = declaration.contains(CHARACTER_SET) ? tokens.getLast().text() : "";
    this.family = family();
  }

  private Family family() {
    return switch (name) {
      case "tinyint", "smallint", "mediumint", "int", "bigint" -> Family.INTEGER;
      case "bit" -> arguments.equals(List.of("1")) ? Family.BOOLEAN : Family.BIT;
      case "inet4", "inet6" -> Family.INET;
      case "decimal",
          "float",
          "double",
          "year",
          "date",
          "time",
          "datetime",
          "timestamp",
          "enum",
          "set",
          "json",
          "uuid" ->
          Family.valueOf(name.toUpperCase(Locale.ROOT));
      default -> characterSet.isEmpty() ? Family.BYTES : Family.TEXT;
    };
  }

  /** The labels, if this is an enum that the target can have as one. */
  List<String> enumLabels() {
    boolean fits =
        arguments.stream().allMatch(label -> !label.isEmpty() && label.length() <= LONGEST_LABEL);
    return family == Family.ENUM && fits ? List.copyOf(arguments) : List.of();
  }

  /** The condition that keeps a column of the target's wider type in range, or nothing. */
  Optional<String> rangeCheck(String column) {
    if (family != Family.INTEGER
        || (!unsigned && !name.equals("tinyint") && !name.equals("mediumint"))) {
      return Optional.empty();
    }
    BigInteger limit = BigInteger.ONE.shiftLeft(bits() - (unsigned ? 0 : 1));
    return Optional.of(
        "%s BETWEEN %s AND %s"
            .formatted(column, unsigned ? 0 : limit.negate(), limit.subtract(BigInteger.ONE)));
  }

  private int bits() {
    return requireNonNull(INTEGER_BITS.get(name));
  }

  /** The target's type, where an enum has the given name. */
  Column.Type target(String enumName, boolean autoIncrement) {
    String size = arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")";
    return switch (family) {
      case INTEGER -> integer(autoIncrement);
      case DECIMAL -> Column.Type.same("numeric" + size, ValueKind.DECIMAL);
      case FLOAT -> Column.Type.same("real", ValueKind.REAL);
      case DOUBLE -> Column.Type.same("double precision", ValueKind.DOUBLE);
      case BOOLEAN -> Column.Type.changed("boolean", ValueKind.EXACT);
      case BIT ->
          Column.Type.changed(
              arguments.contains("64") ? "numeric(20)" : "bigint", ValueKind.INTEGER);
      case YEAR -> Column.Type.changed("smallint", ValueKind.INTEGER);
      case DATE -> Column.Type.same(name, ValueKind.EXACT);
      case TIME -> Column.Type.same(name + precision(), ValueKind.EXACT);
      case DATETIME -> Column.Type.same("timestamp" + precision(), ValueKind.EXACT);
      case TIMESTAMP -> Column.Type.changed("timestamptz" + precision(), ValueKind.EXACT);
      case TEXT ->
          new Column.Type(
              name.endsWith("char") ? "varchar" + size : "text",
              ValueKind.EXACT,
              name.equals("char"));
      case ENUM ->
          enumLabels().isEmpty() ? Column.Type.TEXT : Column.Type.same(enumName, ValueKind.EXACT);
      case SET -> Column.Type.TEXT;
      case JSON -> Column.Type.same("jsonb", ValueKind.JSON);
      case UUID -> Column.Type.same("uuid", ValueKind.EXACT);
      case INET -> Column.Type.changed("inet", ValueKind.EXACT);
      case BYTES ->
          new Column.Type(
              "bytea", ValueKind.EXACT, !name.endsWith("blob") && !name.endsWith("binary"));
    };
  }

  private String precision() {
    return "(" + fractionDigits() + ")";
  }

  /** {@code DOUBLE(10, 2)} shows 1.14 for a value that may be a neighbour of that double. */
  private boolean isRoundedDouble() {
    return family == Family.DOUBLE && arguments.size() == 2;
  }

  /** The labels of an enum or a set. */
  List<String> labels() {
    return family == Family.ENUM || family == Family.SET ? List.copyOf(arguments) : List.of();
  }

  /** An identity column cannot be a decimal; a larger value than bigint holds is an error. */
  private Column.Type integer(boolean autoIncrement) {
    int needed = bits() + (unsigned ? 1 : 0);
    String sql =
        needed <= Short.SIZE
            ? "smallint"
            : needed <= Integer.SIZE
                ? "integer"
                : needed <= Long.SIZE || autoIncrement ? "bigint" : "numeric(20)";
    return new Column.Type(sql, ValueKind.INTEGER, needed % Short.SIZE != 0);
  }

  /** The expression that selects a column for {@link #fromQuery}. */
  String select(String column) {
    return switch (family) {
      // Adding zero removes the padding of ZEROFILL, and prints a float with all its digits.
      case INTEGER, DECIMAL, BOOLEAN, BIT, YEAR -> "CONCAT(" + column + " + 0)";
      case FLOAT, DOUBLE -> "CONCAT(" + column + (isRoundedDouble() ? ")" : " + 0e0)");
      case DATE, TIME, DATETIME, TIMESTAMP, UUID, INET, JSON -> "CONCAT(" + column + ")";
      // The server would replace what it cannot transcode with question marks.
      case TEXT, ENUM, SET -> "CONVERT(" + column + " USING binary)";
      case BYTES -> column;
    };
  }

  /** Converts the bytes of a result that the server has not transcoded. */
  String fromQuery(byte[] bytes, CharacterSets characterSets) {
    return switch (family) {
      case TEXT, ENUM, SET -> characterSets.decode(bytes, characterSet);
      case BYTES -> Row.hex(bytes);
      default -> fromText(new String(bytes, StandardCharsets.UTF_8));
    };
  }

  private String fromText(String text) {
    return switch (family) {
      case BOOLEAN -> text.equals("0") ? "f" : "t";
      case FLOAT -> Float.toString((float) Double.parseDouble(text));
      case TIME, DATETIME -> Row.trimFraction(text);
      case TIMESTAMP -> Row.trimFraction(text) + UTC;
      default -> text;
    };
  }

  /** Converts a value that {@link RowImages} has read. */
  String fromLog(Serializable value, CharacterSets characterSets) throws IOException {
    return switch (family) {
      case INTEGER -> {
        long number = ((Number) value).longValue();
        yield unsigned
            ? Long.toUnsignedString(number & (-1L >>> (Long.SIZE - bits())))
            : Long.toString(number);
      }
      case DECIMAL -> ((BigDecimal) value).toPlainString();
      case FLOAT, DOUBLE, YEAR ->
          isRoundedDouble()
              ? new BigDecimal((Double) value)
                  .setScale(Integer.parseInt(arguments.getLast()), RoundingMode.HALF_EVEN)
                  .toPlainString()
              : value.toString();
      case BOOLEAN, BIT -> {
        long[] words = ((BitSet) value).toLongArray();
        yield fromText(Long.toUnsignedString(words.length == 0 ? 0 : words[0]));
      }
      case DATE, TIME, DATETIME, TIMESTAMP -> fromText((String) value);
      case TEXT -> characterSets.decode((byte[]) value, characterSet);
      case ENUM -> (Integer) value == 0 ? "" : arguments.get((Integer) value - 1);
      case SET ->
          BitSet.valueOf(new long[] {(Long) value}).stream()
              .mapToObj(arguments::get)
              .collect(Collectors.joining(","));
      case JSON -> LoggedJson.text((byte[]) value);
      // The log omits the trailing zero bytes of values with a fixed length.
      case UUID -> {
        ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOf((byte[]) value, 16));
        yield new UUID(bytes.getLong(), bytes.getLong()).toString();
      }
      case INET ->
          address(ByteBuffer.wrap(Arrays.copyOf((byte[]) value, name.equals("inet4") ? 4 : 16)));
      case BYTES ->
          Row.hex(
              name.equals("binary")
                  ? Arrays.copyOf((byte[]) value, Integer.parseInt(arguments.getFirst()))
                  : (byte[]) value);
    };
  }

  private static String address(ByteBuffer bytes) {
    boolean version4 = bytes.remaining() == Integer.BYTES;
    StringJoiner text = new StringJoiner(version4 ? "." : ":");
    while (bytes.hasRemaining()) {
      text.add(
          version4 ? Integer.toString(bytes.get() & 0xFF) : Integer.toHexString(bytes.getChar()));
    }
    return text.toString();
  }

  /** The parameter that stores a value of the target in the source. */
  Object toParameter(String text) {
    return switch (family) {
      case INTEGER, DECIMAL, BIT, YEAR -> new BigDecimal(text);
      case FLOAT -> Double.valueOf(Float.parseFloat(text));
      case DOUBLE -> isRoundedDouble() ? new BigDecimal(text) : Double.valueOf(text);
      case BOOLEAN -> text.equals("t") ? BigDecimal.ONE : BigDecimal.ZERO;
      case TIMESTAMP -> cutFraction(text.replace(UTC, ""));
      case TIME, DATETIME -> cutFraction(text);
      case BYTES -> HexFormat.of().parseHex(text, 2, text.length());
      case DATE, TEXT, ENUM, SET, JSON, UUID, INET -> text;
    };
  }

  /**
   * A target's column may be more precise. An insert and a later delete must get the same value.
   */
  private String cutFraction(String time) {
    return time.indexOf('.') < 0
        ? time
        : Row.trimFraction(time.replaceFirst("(\\.\\d{" + fractionDigits() + "})\\d+", "$1"));
  }

  /** An operand of a comparison. A floating-point type with a scale is compared at that scale. */
  String comparable(String value) {
    return (family == Family.FLOAT || family == Family.DOUBLE) && arguments.size() == 2
        ? "CAST(%s AS DECIMAL(65, %s))".formatted(value, arguments.getLast())
        : value;
  }

  /** The condition that a column has exactly the value of a parameter. */
  String sameAsParameter(String column) {
    return switch (family) {
      case TEXT, ENUM, SET ->
          "CAST(CONVERT(" + column + " USING utf8mb4) AS BINARY) <=> CAST(? AS BINARY)";
      case JSON -> column + " <=> CAST(? AS JSON)";
      default -> comparable(column) + " <=> " + comparable("?");
    };
  }

  /** The digits of a second's fraction that the source keeps, or -1 for a type without time. */
  int fractionDigits() {
    boolean timed =
        family == Family.TIME || family == Family.DATETIME || family == Family.TIMESTAMP;
    return !timed ? -1 : arguments.isEmpty() ? 0 : Integer.parseInt(arguments.getFirst());
  }
}
