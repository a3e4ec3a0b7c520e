package io.phenixdb.planner.cache.literal;

import io.phenixdb.parser.grammar.Literal;
import io.phenixdb.planner.binder.value.Literals;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A statement with parameters in the place of some literals, and the values of those literals.
 *
 * @param sql the statement as it was written
 * @param key equal for statements that can share a plan
 * @param values for each parameter a {@code Long}, a {@code BigDecimal}, a {@code Double} or a
 *     {@code String}
 */
public record LiteralTemplate(String sql, Key key, List<Object> values) {
  public LiteralTemplate {
    values = List.copyOf(values);
  }

  /**
   * What the statements of a template have in common.
   *
   * @param text with {@code ?} for each parameter
   * @param types for each parameter the type of its literal; {@link DataType#NULL} for a string or
   *     a row count, which take their type from their context
   * @param rowCountDigits of all row counts, because a plan for ten rows may not suit a million
   */
  public record Key(String text, List<DataType> types, int rowCountDigits) {
    public Key {
      types = List.copyOf(types);
    }

    /** The text alone spreads the keys, and this runs for every statement. */
    @Override
    public int hashCode() {
      return text.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key
          && rowCountDigits == key.rowCountDigits
          && text.equals(key.text)
          && types.equals(key.types);
    }

    /** The types as casts of the parameters. */
    public ParameterCasts casts() {
      Map<Integer, DataType> casts = new HashMap<>();
      for (int i = 0; i < types.size(); i++) {
        if (types.get(i).kind() != TypeKind.NULL) {
          casts.put(i, types.get(i));
        }
      }
      return new ParameterCasts(casts);
    }
  }

  /** The template of a text in which the given literals of a statement are {@link #blanked}. */
  static LiteralTemplate of(String sql, String text, List<Literal> literals) {
    List<Object> values = new ArrayList<>(literals.size());
    List<DataType> types = new ArrayList<>(literals.size());
    int rowCountDigits = 0;
    for (Literal literal : literals) {
      Object value = value(literal);
      values.add(value);
      types.add(type(literal, value));
      rowCountDigits += literal.role() == Literal.Role.ROW_COUNT ? literal.text().length() : 0;
    }
    return new LiteralTemplate(sql, new Key(text, types, rowCountDigits), values);
  }

  /** A statement with {@code ?} for some of its literals. */
  static String blanked(String sql, List<Literal> literals) {
    StringBuilder text = new StringBuilder(sql.length());
    int copied = 0;
    for (Literal literal : literals) {
      // A blank keeps the question mark apart from operators such as @? and ?|.
      text.append(sql, copied, literal.start()).append(" ? ");
      copied = literal.end();
    }
    return text.append(sql, copied, sql.length()).toString();
  }

  /** Whether a parameter can have the value and the type of a literal. */
  static boolean canReplace(Literal literal) {
    return switch (literal.kind()) {
      case INTEGER -> literal.text().length() <= DataType.MAX_LONG_DECIMAL_PRECISION;
      case DECIMAL, APPROXIMATE ->
          literal.role() != Literal.Role.ROW_COUNT
              && literal.text().length() <= DataType.MAX_LONG_DECIMAL_PRECISION
              && !literal.text().endsWith(".")
              && isInRange(literal);
      // CHAR and VARCHAR differ in what trailing blanks mean.
      case STRING -> !literal.text().endsWith(" ");
      case DATE -> true;
      // The digits of a timestamp decide its type.
      case TIMESTAMP -> literal.role() == Literal.Role.VALUE;
    };
  }

  private static boolean isInRange(Literal number) {
    double magnitude = Math.abs(Double.parseDouble(number.text()));
    return number.kind() == Literal.Kind.DECIMAL
        || (magnitude >= Double.MIN_NORMAL && magnitude <= Double.MAX_VALUE);
  }

  /** A number with an exponent is exact. */
  private static Object value(Literal literal) {
    return switch (literal.kind()) {
      case INTEGER -> Long.valueOf(literal.text());
      case DECIMAL, APPROXIMATE -> new BigDecimal(literal.text());
      case STRING, DATE, TIMESTAMP -> literal.text();
    };
  }

  private static DataType type(Literal literal, Object value) {
    return switch (value) {
      case Long number when literal.role() != Literal.Role.ROW_COUNT ->
          number == number.intValue() ? DataType.INTEGER : DataType.BIGINT;
      case BigDecimal number -> {
        DataType own = Literals.decimalType(number);
        // Values of one scale share a plan. Where the precision types a result, the traces differ.
        yield literal.role() == Literal.Role.VALUE && own.layout() == Layout.LONG
            ? DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, own.scale())
            : own;
      }
      case Double number -> DataType.DOUBLE;
      default ->
          switch (literal.kind()) {
            case DATE -> DataType.DATE;
            case TIMESTAMP -> DataType.TIMESTAMP;
            default -> DataType.NULL;
          };
    };
  }
}
