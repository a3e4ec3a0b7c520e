package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A result whose getters decrypt. Its metadata describes the stored, binary columns. */
final class DecryptingResultSet extends Interceptor {
  private static final Set<Integer> BINARY =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);
  private static final Map<Class<?>, Function<BigDecimal, Object>> NUMBERS =
      Map.of(
          Long.class,
          BigDecimal::longValueExact,
          Integer.class,
          BigDecimal::intValueExact,
          Short.class,
          BigDecimal::shortValueExact,
          Byte.class,
          BigDecimal::byteValueExact,
          Double.class,
          BigDecimal::doubleValue,
          Float.class,
          BigDecimal::floatValue,
          String.class,
          BigDecimal::toPlainString);

  private final ResultSet plain;
  private final Object statement;
  private final ColumnKeys keys;
  private final Map<Integer, EncryptedColumn> columns = new HashMap<>();

  DecryptingResultSet(
      ResultSet plain, Object statement, StatementAnalysis analysis, ColumnKeys keys)
      throws SQLException {
    super(plain);
    this.plain = plain;
    this.statement = statement;
    this.keys = keys;
    try {
      ResultSetMetaData metadata = plain.getMetaData();
      for (int index = 1; index <= metadata.getColumnCount(); index++) {
        EncryptedColumn column =
            BINARY.contains(metadata.getColumnType(index))
                ? analysis.result(metadata.getColumnLabel(index))
                : null;
        if (column != null) {
          columns.put(index, column);
        }
      }
    } catch (SQLException e) {
      plain.close();
      throw e;
    }
  }

  @Override
  @Nullable Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (name.equals("getStatement")) {
      return statement;
    }
    if (name.startsWith("update") && !columns.isEmpty()) {
      throw SqlErrors.of(
          "0A000", "a result with an encrypted column cannot be updated; use UPDATE");
    }
    if (name.startsWith("get") && arguments.length > 0) {
      int index =
          arguments[0] instanceof String label ? plain.findColumn(label) : (Integer) arguments[0];
      EncryptedColumn column = columns.get(index);
      if (column != null) {
        return read(
            index,
            column,
            arguments[arguments.length - 1] instanceof Class<?> wanted
                ? wanted
                : method.getReturnType());
      }
    }
    return pass(method, arguments);
  }

  private @Nullable Object read(int index, EncryptedColumn column, Class<?> wanted)
      throws SQLException {
    byte[] stored = plain.getBytes(index);
    if (stored == null) {
      return wanted.isPrimitive() ? Array.get(Array.newInstance(wanted, 1), 0) : null;
    }
    Object value = keys.decrypt(column, stored);
    Class<?> boxed = MethodType.methodType(wanted).wrap().returnType();
    Function<BigDecimal, Object> conversion = NUMBERS.get(boxed);
    if (boxed.isInstance(value)) {
      return value;
    } else if (value instanceof BigDecimal number && conversion != null) {
      try {
        return conversion.apply(number);
      } catch (ArithmeticException e) {
        throw SqlErrors.of(
            "22003",
            "the value of column " + column.name() + " does not fit a " + wanted.getSimpleName(),
            e);
      }
    } else if (value instanceof double[] vector && boxed == String.class) {
      return Arrays.toString(vector);
    } else if (value instanceof double[] vector && boxed == float[].class) {
      float[] floats = new float[vector.length];
      for (int i = 0; i < floats.length; i++) {
        floats[i] = (float) vector[i];
      }
      return floats;
    }
    throw SqlErrors.of(
        "22018",
        "the encrypted column "
            + column.name()
            + " of type "
            + column.type()
            + " cannot be read as "
            + wanted.getSimpleName());
  }
}
