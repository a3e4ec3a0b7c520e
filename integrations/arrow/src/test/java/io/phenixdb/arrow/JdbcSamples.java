package io.phenixdb.arrow;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Connection;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Values for the setters and getters of JDBC, each with its SQL type and text. */
final class JdbcSamples {
  private static final String WORD = "word";

  record Sample(String type, @Nullable String text, JDBCType jdbcType, @Nullable Object value) {
    String literal() {
      return "CAST(" + (text == null ? "NULL" : "'" + text + "'") + " AS " + type + ")";
    }

    @Override
    public String toString() {
      return literal();
    }
  }

  private JdbcSamples() {}

  private static Sample sample(String type, JDBCType jdbcType, Object value) {
    return new Sample(type, value.toString(), jdbcType, value);
  }

  private static List<Sample> scalars() {
    return List.of(
        sample("BOOLEAN", JDBCType.BOOLEAN, true),
        sample("TINYINT", JDBCType.TINYINT, Byte.MIN_VALUE),
        sample("SMALLINT", JDBCType.SMALLINT, Short.MIN_VALUE),
        sample("INTEGER", JDBCType.INTEGER, Integer.MIN_VALUE),
        sample("BIGINT", JDBCType.BIGINT, Long.MAX_VALUE - 1),
        sample("REAL", JDBCType.REAL, 0.1f),
        sample("DOUBLE PRECISION", JDBCType.DOUBLE, 0.1 + 0.2),
        sample("DECIMAL(15, 2)", JDBCType.DECIMAL, new BigDecimal("9999999999999.99")),
        sample("DECIMAL(30, 2)", JDBCType.DECIMAL, new BigDecimal("-123456789012345678901234.56")),
        sample("VARCHAR", JDBCType.VARCHAR, "ä€😀"),
        sample("JSONB", JDBCType.VARCHAR, "{\"a\": 1}"),
        sample("DATE", JDBCType.DATE, Date.valueOf("2020-03-04")),
        sample("DATE", JDBCType.DATE, Date.valueOf("1969-12-31")),
        sample("TIME", JDBCType.TIME, Time.valueOf("05:06:07")),
        sample("TIMESTAMP", JDBCType.TIMESTAMP, Timestamp.valueOf("2020-03-04 05:06:07.089")),
        sample("TIMESTAMP", JDBCType.TIMESTAMP, Timestamp.valueOf("1960-03-04 05:06:07")),
        new Sample("BYTEA", "\\x01ff", JDBCType.VARBINARY, new byte[] {1, -1}));
  }

  /** Types that the drivers read in forms of their own, and that are written like these. */
  private static List<Sample> written() {
    return List.of(
        sample("VECTOR(2)", JDBCType.VARCHAR, "[1,0.5]"),
        sample("UUID", JDBCType.VARCHAR, "00000000-0000-0000-0000-000000000001"),
        sample("INTERVAL", JDBCType.VARCHAR, "1 mon 2 days"),
        sample("NUMERIC", JDBCType.VARCHAR, "1.000000000000000000000001"),
        sample("TIMESTAMPTZ", JDBCType.TIMESTAMP, Timestamp.valueOf("2020-03-04 05:06:07.089")));
  }

  /** The samples that a setter takes or a getter returns; at least one. */
  static List<Sample> of(Method method, Connection connection) throws SQLException {
    if (method.getName().equals("setNull")) {
      return scalars().stream().map(s -> new Sample(s.type, null, s.jdbcType, null)).toList();
    }
    boolean setter = method.getName().startsWith("set");
    Class<?> wanted =
        MethodType.methodType(setter ? method.getParameterTypes()[1] : method.getReturnType())
            .wrap()
            .returnType();
    List<Sample> all = new ArrayList<>(scalars());
    all.addAll(setter ? written() : List.of());
    all.removeIf(sample -> !wanted.isInstance(sample.value));
    if (wanted == Array.class) {
      Array numbers = connection.createArrayOf("INTEGER", new Object[] {1, -2});
      Array words = connection.createArrayOf("VARCHAR", new Object[] {"a", "b"});
      all.add(new Sample("INT[]", "{1,-2}", JDBCType.ARRAY, numbers));
      all.add(new Sample("TEXT[]", "{a,b}", JDBCType.ARRAY, words));
    }
    if (all.isEmpty()) {
      all.add(
          sample(
              method.getName().matches(".*(Binary|Blob).*") ? "BYTEA" : "VARCHAR",
              JDBCType.VARCHAR,
              WORD));
    }
    return all;
  }

  /**
   * Whether a call fails inside Avatica's client code, on which both drivers are built, whatever
   * the server does. Such a call may fail, but it may not give a wrong value.
   */
  static boolean driversLack(Method method, Sample sample) {
    String signature = method.getName() + "/" + method.getParameterCount();
    return signature.matches(
            ".*(Stream|lob|Ref|RowId|SQLXML|URL)/.|getNString/1|getObject/2|setNull/3|setObject/4")
        || List.of(method.getParameterTypes()).contains(SQLType.class)
        || (signature.equals("setObject/3") && sample.value instanceof java.util.Date);
  }

  static @Nullable Object[] arguments(Method method, Sample sample) {
    Class<?>[] types = method.getParameterTypes();
    @Nullable Object[] arguments = new Object[types.length];
    arguments[0] = types[0] == int.class ? (Object) 1 : "v";
    boolean takesValue = method.getName().startsWith("set") && sample.value != null;
    for (int i = 1; i < types.length; i++) {
      arguments[i] = i == 1 && takesValue ? value(types[1], sample) : option(method, i, sample);
    }
    return arguments;
  }

  private static @Nullable Object value(Class<?> type, Sample sample) {
    if (type == Reader.class) {
      return new StringReader(WORD);
    } else if (type == InputStream.class) {
      return new ByteArrayInputStream(WORD.getBytes(StandardCharsets.US_ASCII));
    } else if (type.isPrimitive() || type.isInstance(sample.value)) {
      return sample.value;
    }
    return type.isInterface()
        ? Proxy.newProxyInstance(
            JdbcSamples.class.getClassLoader(),
            new Class<?>[] {type},
            (_, _, _) -> {
              throw new UnsupportedOperationException("a locator that the driver did not make");
            })
        : null;
  }

  private static Object option(Method method, int position, Sample sample) {
    Class<?> type = method.getParameterTypes()[position];
    if (method.getName().matches(".*(Stream|lob)")) {
      return WORD.length();
    } else if (type == int.class) {
      boolean scale = position == 3 || method.getName().equals("getBigDecimal");
      return scale ? 2 : sample.jdbcType.getVendorTypeNumber();
    }
    return Map.<Class<?>, Object>of(
            Calendar.class,
            Calendar.getInstance(),
            SQLType.class,
            sample.jdbcType,
            String.class,
            sample.type,
            Map.class,
            Map.of())
        .getOrDefault(type, sample.value == null ? Object.class : sample.value.getClass());
  }

  /** A value in a form that can be compared. */
  static String text(@Nullable Object value) throws IOException, SQLException {
    return switch (value) {
      case byte[] bytes -> Arrays.toString(bytes);
      case Reader reader -> reader.readAllAsString();
      case InputStream in -> new String(in.readAllBytes(), StandardCharsets.UTF_8);
      case Array array -> Arrays.deepToString(new Object[] {array.getArray()});
      case null, default -> String.valueOf(value);
    };
  }
}
