package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts to and from pgjdbc's {@code PGobject}, by reflection, because the driver does not depend
 * on pgjdbc. Stateless.
 */
public final class PostgresObjects {
  private static final String PG_OBJECT = "org.postgresql.util.PGobject";
  private static final int HALF_MICRO_NANOS = 500;
  static final Class<?> OBJECT = load(PG_OBJECT);
  private static final Map<String, Class<?>> CLASSES =
      Map.of(
          "hstore", Map.class,
          "interval", load("org.postgresql.util.PGInterval"),
          "point", load("org.postgresql.geometric.PGpoint"),
          "line", load("org.postgresql.geometric.PGline"),
          "lseg", load("org.postgresql.geometric.PGlseg"),
          "box", load("org.postgresql.geometric.PGbox"),
          "path", load("org.postgresql.geometric.PGpath"),
          "polygon", load("org.postgresql.geometric.PGpolygon"),
          "circle", load("org.postgresql.geometric.PGcircle"));

  private PostgresObjects() {}

  /** A class of pgjdbc, or {@code String} if it is not on the class path. */
  private static Class<?> load(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException absent) {
      return String.class;
    }
  }

  /** The class for values of a type that JDBC does not know. */
  static Class<?> classOf(String type) {
    return CLASSES.getOrDefault(type, OBJECT);
  }

  static boolean isObjectClass(@Nullable Class<?> type) {
    return type != null
        && (type.getName().equals(PG_OBJECT) || isObjectClass(type.getSuperclass()));
  }

  /** A value as an instance of {@link #classOf}, or of a subclass of {@code PGobject}. */
  static Object create(Class<?> wanted, String type, String text) throws SQLException {
    if (!isObjectClass(wanted)) {
      return wanted == Map.class ? PostgresLiterals.pairs(text) : text;
    }
    try {
      Object object = wanted.getConstructor().newInstance();
      wanted.getMethod("setType", String.class).invoke(object, type);
      wanted.getMethod("setValue", String.class).invoke(object, text);
      return object;
    } catch (ReflectiveOperationException e) {
      throw SqlErrors.of(
          "22018", "a value of type " + type + " cannot be read as " + wanted.getName(), e);
    }
  }

  /** A {@link TypedText} for a map or a {@code PGobject}; else the value, in whole microseconds. */
  public static @Nullable Object parameter(@Nullable Object value) throws SQLException {
    if (value instanceof Map<?, ?> pairs) {
      return new TypedText("hstore", PostgresLiterals.hstore(pairs));
    }

    return value != null && isObjectClass(value.getClass()) ? typedText(value) : rounded(value);
  }

  /** Rounds a time half up to microseconds, where the database would truncate it. */
  private static @Nullable Object rounded(@Nullable Object value) {
    if (value instanceof Timestamp timestamp && timestamp.getNanos() % 1000 >= HALF_MICRO_NANOS) {
      return Timestamp.from(timestamp.toInstant().plusNanos(HALF_MICRO_NANOS));
    }
    if (!(value instanceof Temporal time)
        || !time.isSupported(ChronoField.NANO_OF_SECOND)
        || time.get(ChronoField.NANO_OF_SECOND) % 1000 < HALF_MICRO_NANOS) {
      return value;
    }
    if (time instanceof LocalTime local && local.plusNanos(HALF_MICRO_NANOS).isBefore(local)) {
      return new TypedText("time", "24:00:00");
    }
    try {
      return time.plus(HALF_MICRO_NANOS, ChronoUnit.NANOS);
    } catch (DateTimeException largest) {
      return value; // It stands for infinity.
    }
  }

  private static @Nullable TypedText typedText(Object object) throws SQLException {
    // A subclass need not be public.
    Class<?> base = object.getClass();
    while (!base.getName().equals(PG_OBJECT)) {
      base = base.getSuperclass();
    }
    try {
      String text = (String) base.getMethod("getValue").invoke(object);
      String type = String.valueOf(base.getMethod("getType").invoke(object));
      return text == null ? null : new TypedText(PgType.named(type).name(), text);
    } catch (ReflectiveOperationException e) {
      throw SqlErrors.of("22023", "the PGobject has no readable type and value", e);
    }
  }
}
