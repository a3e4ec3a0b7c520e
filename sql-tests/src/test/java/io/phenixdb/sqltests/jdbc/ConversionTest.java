package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Every getter over every type, forward and scrolling: {@code conversions.txt} holds for each value
 * what each getter gives, or the SQLSTATE with which it refuses.
 */
class ConversionTest extends BothUrls {
  /** Reads a column in one form. */
  private interface Getter {
    @Nullable Object get(ResultSet result) throws SQLException;
  }

  private static Map<String, Getter> getters() {
    Map<String, Getter> getters = new LinkedHashMap<>();
    getters.put("Object", r -> r.getObject(1));
    getters.put("String", r -> r.getString(1));
    getters.put("Boolean", r -> r.getBoolean(1));
    getters.put("Byte", r -> r.getByte(1));
    getters.put("Short", r -> r.getShort(1));
    getters.put("Int", r -> r.getInt(1));
    getters.put("Long", r -> r.getLong(1));
    getters.put("Float", r -> r.getFloat(1));
    getters.put("Double", r -> r.getDouble(1));
    getters.put("BigDecimal", r -> r.getBigDecimal(1));
    getters.put("Bytes", r -> r.getBytes(1));
    getters.put("LocalDate", r -> r.getObject(1, LocalDate.class));
    getters.put("LocalTime", r -> r.getObject(1, LocalTime.class));
    getters.put("LocalDateTime", r -> r.getObject(1, LocalDateTime.class));
    getters.put("OffsetDateTime", r -> r.getObject(1, OffsetDateTime.class));
    getters.put("Timestamp", r -> r.getTimestamp(1));
    getters.put("UUID", r -> r.getObject(1, java.util.UUID.class));
    getters.put("floats", r -> r.getObject(1, float[].class));
    getters.put("Array", r -> r.getArray(1));
    getters.put("Clob", r -> r.getClob(1));
    getters.put("Blob", r -> r.getBlob(1));
    return getters;
  }

  private static String text(@Nullable Object value) throws SQLException {
    return switch (value) {
      case byte[] bytes -> HexFormat.of().formatHex(bytes);
      case float[] floats -> Arrays.toString(floats);
      case java.sql.Array array ->
          array.getBaseTypeName() + Arrays.toString((Object[]) array.getArray());
      case java.sql.Clob clob -> clob.getSubString(1, (int) clob.length());
      case java.sql.Blob blob -> HexFormat.of().formatHex(blob.getBytes(1, (int) blob.length()));
      case null, default -> String.valueOf(value);
    };
  }

  private static String outcome(Getter getter, ResultSet result) {
    try {
      Object value = getter.get(result);
      return text(value) + (result.wasNull() ? " (NULL)" : "");
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @TestFactory
  Stream<DynamicTest> everyGetterGivesItsForm() {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    List<DynamicTest> tests = new ArrayList<>();
    Map<String, Getter> getters = getters();
    for (String url : urls()) {
      for (String[] parts : CaseFile.read("conversions.txt")) {
        for (int type :
            new int[] {ResultSet.TYPE_FORWARD_ONLY, ResultSet.TYPE_SCROLL_INSENSITIVE}) {
          tests.add(
              DynamicTest.dynamicTest(
                  parts[0] + " as " + parts[1] + " " + url + " " + type,
                  () -> {
                    try (Connection connection = connect(url);
                        Statement statement =
                            connection.createStatement(type, ResultSet.CONCUR_READ_ONLY);
                        ResultSet result = statement.executeQuery("SELECT " + parts[0])) {
                      result.next();
                      Getter getter = Objects.requireNonNull(getters.get(parts[1]));
                      assertEquals(parts[2], outcome(getter, result));
                    }
                  }));
        }
      }
    }
    return tests.stream();
  }
}
