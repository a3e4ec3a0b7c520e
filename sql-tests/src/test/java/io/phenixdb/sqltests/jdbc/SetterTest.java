package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Every setter into every type: {@code setters.txt} holds what the database makes of the value, or
 * the SQLSTATE with which it refuses.
 */
class SetterTest extends BothUrls {
  /** Binds the only parameter in one form. */
  private interface Setter {
    void set(PreparedStatement statement) throws SQLException;
  }

  private static Map<String, Setter> setters() {
    Map<String, Setter> s = new LinkedHashMap<>();
    s.put("setBoolean true", p -> p.setBoolean(1, true));
    s.put("setByte 7", p -> p.setByte(1, (byte) 7));
    s.put("setShort 300", p -> p.setShort(1, (short) 300));
    s.put("setInt 70000", p -> p.setInt(1, 70_000));
    s.put("setLong 3000000000", p -> p.setLong(1, 3_000_000_000L));
    s.put("setFloat 1.5", p -> p.setFloat(1, 1.5f));
    s.put("setDouble 2.25", p -> p.setDouble(1, 2.25));
    s.put("setBigDecimal 12.50", p -> p.setBigDecimal(1, new BigDecimal("12.50")));
    s.put("setString 12", p -> p.setString(1, "12"));
    s.put("setString 2026-01-02", p -> p.setString(1, "2026-01-02"));
    s.put("setString word", p -> p.setString(1, "word"));
    s.put("setNString 12", p -> p.setNString(1, "12"));
    s.put("setBytes 0102", p -> p.setBytes(1, new byte[] {1, 2}));
    s.put("setDate", p -> p.setDate(1, Date.valueOf("2026-01-02")));
    s.put("setTime", p -> p.setTime(1, Time.valueOf("03:04:05")));
    s.put("setTimestamp", p -> p.setTimestamp(1, Timestamp.valueOf("2026-01-02 03:04:05.5")));
    s.put("setCharacterStream 12", p -> p.setCharacterStream(1, new StringReader("12")));
    s.put(
        "setBinaryStream 0102",
        p -> p.setBinaryStream(1, new ByteArrayInputStream(new byte[] {1, 2})));
    s.put("setNull", p -> p.setNull(1, Types.NULL));
    s.put("setObject null", p -> p.setObject(1, null));
    s.put("setObject BigInteger", p -> p.setObject(1, BigInteger.TEN));
    s.put("setObject LocalDate", p -> p.setObject(1, LocalDate.of(2026, 1, 2)));
    s.put("setObject LocalTime", p -> p.setObject(1, LocalTime.of(3, 4, 5)));
    s.put("setObject LocalDateTime", p -> p.setObject(1, LocalDateTime.of(2026, 1, 2, 3, 4, 5)));
    s.put(
        "setObject OffsetDateTime",
        p -> p.setObject(1, OffsetDateTime.parse("2026-01-02T03:04:05+01:00")));
    s.put("setObject Instant", p -> p.setObject(1, Instant.parse("2026-01-02T03:04:05Z")));
    s.put("setObject UUID", p -> p.setObject(1, new UUID(1, 2)));
    s.put("setObject float[]", p -> p.setObject(1, new float[] {1, 2}));
    s.put("setObject Integer[]", p -> p.setObject(1, new Integer[] {1, 2}));
    s.put(
        "setArray",
        p -> p.setArray(1, p.getConnection().createArrayOf("INTEGER", new Object[] {1, 2})));
    s.put("setObject 12 as BIGINT", p -> p.setObject(1, "12", Types.BIGINT));
    s.put(
        "setObject 1.25 as DECIMAL 1",
        p -> p.setObject(1, new BigDecimal("1.25"), Types.DECIMAL, 1));
    return s;
  }

  private static String outcome(String url, String type, Setter setter) {
    try (Connection connection = connect(url);
        PreparedStatement statement =
            connection.prepareStatement("SELECT CAST(? AS " + type + ")")) {
      setter.set(statement);
      try (ResultSet rows = statement.executeQuery()) {
        rows.next();
        return String.valueOf(rows.getString(1));
      }
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @TestFactory
  Stream<DynamicTest> everySetterFillsItsTypes() {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    List<DynamicTest> tests = new ArrayList<>();
    Map<String, Setter> setters = setters();
    for (String url : urls()) {
      for (String[] parts : CaseFile.read("setters.txt")) {
        Setter setter = Objects.requireNonNull(setters.get(parts[0]), parts[0]);
        tests.add(
            DynamicTest.dynamicTest(
                parts[0] + " into " + parts[1] + " " + url,
                () -> assertEquals(parts[2], outcome(url, parts[1], setter))));
      }
    }
    return tests.stream();
  }

  /** Prints the file anew, to be read before it is kept. */
  public static void main(String[] arguments) {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    setters()
        .forEach((name, setter) -> {
          for (String type :
              ("BOOLEAN TINYINT SMALLINT INTEGER BIGINT REAL DOUBLE DECIMAL(8,2) VARCHAR CHAR(2) VARBINARY"
                      + " DATE TIME TIMESTAMP(1) UUID VECTOR(2)")
                  .split(" ")) {
            System.out.println(
                name + " => " + type + " => " + outcome("jdbc:phenix:mem:", type, setter));
          }
          for (String type : List.of("TIMESTAMP(1) WITH TIME ZONE", "INTEGER ARRAY")) {
            System.out.println(
                name + " => " + type + " => " + outcome("jdbc:phenix:mem:", type, setter));
          }
        });
  }
}
