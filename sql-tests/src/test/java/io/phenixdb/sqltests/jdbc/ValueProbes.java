package io.phenixdb.sqltests.jdbc;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Collectors;
import org.postgresql.util.PGInterval;
import org.postgresql.util.PGobject;

/** Calls the getters and setters for each SQL type, with fixed and seeded values. */
final class ValueProbes {
  private static final List<String> GETTERS =
      List.of(
          "Object String Boolean Byte Short Int Long Float Double BigDecimal Bytes CharacterStream BinaryStream"
              .split(" "));
  private static final List<String> PROPERTIES =
      List.of(
          "getColumnType getColumnTypeName getPrecision getScale getColumnDisplaySize isSigned getColumnName getTableName isNullable"
              .split(" "));
  private static final List<Class<?>> CLASSES =
      List.of(
          String.class,
          Boolean.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          Date.class,
          Time.class,
          Timestamp.class,
          Calendar.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          OffsetDateTime.class,
          OffsetTime.class,
          UUID.class);
  private final Connection connection;
  private final Observations seen;
  private final Random random;
  private final Calendar calendar;

  ValueProbes(Connection connection, Observations seen, long seed) {
    this.connection = connection;
    this.seen = seen;
    this.random = new Random(seed);
    this.calendar =
        Calendar.getInstance(
            TimeZone.getTimeZone(
                List.of("Asia/Tokyo", "America/St_Johns", "Pacific/Honolulu")
                    .get(random.nextInt(3))));
  }

  private LocalDateTime moment() {
    return LocalDateTime.ofEpochSecond(
        random.nextLong(4_000_000_000L), random.nextInt(1_000_000) * 1000, ZoneOffset.UTC);
  }

  private String word() {
    return random
        .ints(6, 0, 11)
        .mapToObj(i -> "" + "aß€ ,\"\\{}';".charAt(i))
        .collect(Collectors.joining());
  }

  private BigDecimal decimal() {
    return BigDecimal.valueOf(random.nextInt(), random.nextInt(1, 9));
  }

  void run() throws SQLException {
    BothUrls.run(
        connection,
        "CREATE TYPE mood AS ENUM ('sad', 'ok'); CREATE TYPE pair AS (a int, b text); CREATE EXTENSION IF NOT EXISTS hstore");
    type("bool", true, false);
    type("int2", 1, (short) random.nextInt());
    type("int4", 0, random.nextInt());
    type("int8", Long.MIN_VALUE, random.nextLong());
    type("float4", 1, "NaN", random.nextFloat());
    type("float8", 1e20, "-Infinity", random.nextGaussian() * 1000);
    type("numeric", "NaN", "1.00", decimal());
    type("numeric(14,3)", decimal());
    type("text", "", "yes", " 12 ", "1.5", word());
    type("varchar(40)", word());
    type("char(8)", word());
    type("bytea", "", "\\x00ff");
    type("date", "0044-03-15 BC", "infinity", moment().toLocalDate());
    type("time", "00:00", moment().toLocalTime());
    type("timetz", "01:00+05:30", moment().toLocalTime() + "-08");
    type("timestamp", "-infinity", "1000-01-01 10:00", moment());
    type("timestamp(3)", moment());
    type("timestamptz", "infinity", "2024-01-01 00:30+01", "1000-01-01 10:00+00", moment() + "+03");
    type("interval", "1 year 2 days 03:00:01.5", random.nextInt() + " seconds");
    type("uuid", new UUID(random.nextLong(), random.nextLong()));
    type("json", "{\"b\":1,  \"a\":2}");
    type("jsonb", "{\"b\":1,  \"a\":2}");
    type("inet", "10.0.0.1/8");
    type("int4range", "[1,4]");
    type("varbit", "101");
    type("hstore", "a=>\"x, y\", b=>NULL");
    type("mood", "ok");
    type("pair", "(1,x)");
    for (String type : List.of("int[]", "text[]")) {
      type(type, "{}", "{1,NULL}");
    }
    type("int[][]", "{{1,2},{3,4}}");
    setters();
  }

  private static String table(String type) {
    return "of_" + type.replaceAll("\\W", "_");
  }

  private void type(String type, Object... values) throws SQLException {
    String table = table(type);
    BothUrls.run(connection, "CREATE TABLE " + table + " (id int PRIMARY KEY, v " + type + ")");
    BothUrls.run(connection, "INSERT INTO " + table + " (id) VALUES (-1)");
    for (int id = 0; id <= values.length; id++) {
      String literal =
          id == values.length ? "NULL" : "'" + values[id].toString().replace("'", "''") + "'";
      BothUrls.run(connection, "INSERT INTO " + table + " VALUES (" + id + ", " + literal + ")");
      try (PreparedStatement lookup =
          connection.prepareStatement("SELECT v FROM " + table + " WHERE id = ?")) {
        lookup.setInt(1, id);
        ResultSet row = lookup.executeQuery();
        row.next();
        getters(type + " " + literal + " ", row, type.matches("date|time.*"));
        PROPERTIES.forEach(name ->
            seen.note(
                type + " " + name,
                () ->
                    ResultSetMetaData.class
                        .getMethod(name, int.class)
                        .invoke(row.getMetaData(), 1)));
        seen.note(
            type + " " + literal + " written back",
            () -> store(type, p -> p.setObject(1, row.getObject(1))));
      }
    }
    if (!type.endsWith("]")) {
      try (Statement statement = connection.createStatement()) {
        ResultSet row =
            statement.executeQuery(
                "SELECT array_agg(v ORDER BY id)::" + type + "[] FROM " + table + " WHERE id >= 0");
        row.next();
        seen.note(type + " array", () -> row.getArray(1));
        seen.note(type + " array text", () -> row.getString(1));
        seen.note(type + " array rows", () -> row.getArray(1).getResultSet());
        seen.note(type + " array slice", () -> row.getArray(1).getResultSet(2, 1));
      }
    }
    seen.note(
        type + " getColumns",
        () ->
            BehaviourProbes.pick(
                connection.getMetaData().getColumns(null, "public", table, "v"),
                "DATA_TYPE TYPE_NAME COLUMN_SIZE DECIMAL_DIGITS NUM_PREC_RADIX"));
  }

  private void getters(String prefix, ResultSet row, boolean temporal) {
    GETTERS.forEach(name ->
        seen.note(
            prefix + name,
            () -> ResultSet.class.getMethod("get" + name, int.class).invoke(row, 1)));
    CLASSES.forEach(wanted -> seen.note(prefix + wanted, () -> row.getObject(1, wanted)));
    for (String name :
        temporal ? List.of("getDate", "getTime", "getTimestamp") : List.<String>of()) {
      seen.note(prefix + name, () -> ResultSet.class.getMethod(name, int.class).invoke(row, 1));
      seen.note(
          prefix + name + " with calendar",
          () ->
              ResultSet.class.getMethod(name, int.class, Calendar.class).invoke(row, 1, calendar));
    }
  }

  private interface Setter {
    void set(PreparedStatement statement) throws SQLException;
  }

  private Object store(String type, Setter setter) throws SQLException {
    return ask(
        "UPDATE "
            + table(type)
            + " SET v = ? WHERE id = -1 RETURNING "
            + (type.equals("float4") ? "v::float8" : "v::text"),
        setter);
  }

  private Object ask(String sql, Setter setter) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      setter.set(statement);
      return BothUrls.rows(statement.executeQuery());
    }
  }

  private void setters() throws SQLException {
    bind(
        "bool int4 int8 float4 float8 numeric numeric(14,3) text",
        "BOOLEAN INTEGER BIGINT DOUBLE NUMERIC VARCHAR",
        true,
        (short) 7,
        random.nextInt(),
        random.nextLong(),
        1.25f,
        2.5,
        3.0,
        decimal(),
        "12");
    Timestamp stamp = Timestamp.valueOf(moment());
    Date day = new Date(stamp.getTime());
    Time time = new Time(random.nextInt(86_400_000));
    String times = "date time timetz timestamp timestamp(3) timestamptz";
    bind(
        times,
        "DATE TIME TIMESTAMP TIMESTAMP_WITH_TIMEZONE",
        stamp,
        day,
        time,
        moment(),
        moment().toLocalDate(),
        moment().toLocalTime(),
        moment().atOffset(ZoneOffset.ofHours(9)),
        moment().toLocalTime().atOffset(ZoneOffset.ofHours(-3)));
    for (String type : times.split(" ", -1)) {
      seen.note("setDate " + type, () -> store(type, p -> p.setDate(1, day, calendar)));
      seen.note("setTime " + type, () -> store(type, p -> p.setTime(1, time, calendar)));
      seen.note("setTimestamp " + type, () -> store(type, p -> p.setTimestamp(1, stamp, calendar)));
    }
    PGobject json = new PGobject();
    json.setType("jsonb");
    json.setValue("{\"b\":1,\"a\":[2]}");
    PGobject label = new PGobject();
    label.setType("mood");
    label.setValue("sad");
    bind(
        "jsonb text mood uuid interval hstore",
        "OTHER",
        json,
        label,
        "ok",
        new UUID(1, random.nextLong()),
        new PGInterval(1, 2, 3, 4, 5, 6),
        Map.of(word(), word()));
    seen.note(
        "batch of mixed numbers",
        () -> {
          var insert = connection.prepareStatement("INSERT INTO of_int8 VALUES (?, ?)");
          int id = 10;
          for (Object value : List.of(2.5, Long.MAX_VALUE - 1, new BigDecimal("2.5"))) {
            insert.setInt(1, id++);
            insert.setObject(2, value);
            insert.addBatch();
          }
          insert.executeBatch();
          return BothUrls.query(connection, "SELECT v FROM of_int8 WHERE id >= 10 ORDER BY id");
        });
    for (String type : List.of("int8", "varchar", "numeric")) {
      for (Object[] elements : List.of(new Object[0], new Object[] {1, null})) {
        seen.note(
            "ANY of " + elements.length + " " + type,
            () ->
                ask(
                    "SELECT count(*) FROM of_int4 WHERE id"
                        + (type.equals("varchar") ? "::text" : "")
                        + " = ANY (?)",
                    p -> p.setArray(1, connection.createArrayOf(type, elements))));
      }
    }
    seen.note(
        "nested PGobject",
        () -> ask("SELECT jsonb_build_object('k', ?)", p -> p.setObject(1, json)));
    for (String type : List.of("int[]", "text[]")) {
      for (Object array :
          List.of(new int[] {1, 2}, new float[] {1.25f}, new String[] {word(), null})) {
        seen.note(
            type + " from " + array.getClass(), () -> store(type, p -> p.setObject(1, array)));
      }
    }
    seen.note(
        "array of labels",
        () ->
            ask(
                "SELECT 'ok'::mood = ANY (?)",
                p -> p.setArray(1, connection.createArrayOf("mood", new String[] {"ok"}))));
    seen.note(
        "array of numerals",
        () ->
            ask(
                "SELECT max(n) FROM unnest(?) n",
                p -> p.setArray(1, connection.createArrayOf("integer", new String[] {"9", "10"}))));
  }

  private void bind(String types, String targets, Object... values) {
    for (Object value : values) {
      for (String type : types.split(" ", -1)) {
        String what = "set " + value.getClass().getSimpleName() + " " + value + " into " + type;
        seen.note(what, () -> store(type, p -> p.setObject(1, value)));
        for (String target : targets.split(" ", -1)) {
          if (!isMeaningful(value, target)) {
            continue;
          }
          seen.note(
              what + " as " + target,
              () ->
                  store(
                      type,
                      p ->
                          p.setObject(
                              1, value, java.sql.JDBCType.valueOf(target).getVendorTypeNumber())));
        }
      }
    }
  }

  /** Leaves out the targets for which pgjdbc invents a date or a time, or wraps a number around. */
  private static boolean isMeaningful(Object value, String target) {
    return switch (value) {
      case LocalTime _, OffsetTime _ -> target.equals("TIME");
      case LocalDate _ -> target.equals("DATE");
      case Long _ -> !target.equals("INTEGER");
      default -> true;
    };
  }
}
