package io.phenixdb.executor.udf;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A SQL type, and the Java class in which a function receives and returns its values. Immutable.
 *
 * @param <T> that class
 */
public final class SqlType<T> {
  public static final SqlType<Boolean> BOOLEAN = new SqlType<>("boolean", Boolean.class);
  public static final SqlType<Short> SMALLINT = new SqlType<>("smallint", Short.class);
  public static final SqlType<Integer> INTEGER = new SqlType<>("integer", Integer.class);
  public static final SqlType<Long> BIGINT = new SqlType<>("bigint", Long.class);
  public static final SqlType<Float> REAL = new SqlType<>("real", Float.class);
  public static final SqlType<Double> DOUBLE = new SqlType<>("double", Double.class);

  /** An exact number of any precision. An argument that is NaN or infinite raises 22003. */
  public static final SqlType<BigDecimal> NUMERIC = new SqlType<>("numeric", BigDecimal.class);

  /** A text. An argument of type CHAR comes without its padding. */
  public static final SqlType<String> VARCHAR = new SqlType<>("varchar", String.class);

  public static final SqlType<byte[]> VARBINARY = new SqlType<>("varbinary", byte[].class);

  /** A date. Here and in timestamps, {@code MIN} and {@code MAX} stand for the infinities. */
  public static final SqlType<LocalDate> DATE = new SqlType<>("date", LocalDate.class);

  /** A time of day. {@code LocalTime.MAX} stands for 24:00. */
  public static final SqlType<LocalTime> TIME = new SqlType<>("time", LocalTime.class);

  public static final SqlType<LocalDateTime> TIMESTAMP =
      new SqlType<>("timestamp", LocalDateTime.class);

  /** A timestamp with time zone. Arguments are in UTC. */
  public static final SqlType<OffsetDateTime> TIMESTAMPTZ =
      new SqlType<>("timestamptz", OffsetDateTime.class);

  public static final SqlType<UUID> UUID = new SqlType<>("uuid", UUID.class);
  public static final SqlType<String> JSON = new SqlType<>("json", String.class);
  public static final SqlType<String> JSONB = new SqlType<>("jsonb", String.class);

  /** A vector of any dimension. */
  public static final SqlType<float[]> VECTOR = new SqlType<>("vector", float[].class);

  /**
   * Pairs of texts. An argument is a copy in the order of its keys, which the function may change.
   */
  public static final SqlType<Map<String, @Nullable String>> HSTORE =
      new SqlType<>("hstore", Map.class);

  /** A path, as its labels. */
  public static final SqlType<List<String>> LTREE = new SqlType<>("ltree", List.class);

  private final String name;
  private final Class<?> javaClass;
  private final @Nullable SqlType<?> element;

  private SqlType(String name, Class<?> javaClass) {
    this(name, javaClass, null);
  }

  private SqlType(String name, Class<?> javaClass, @Nullable SqlType<?> element) {
    this.name = name;
    this.javaClass = javaClass;
    this.element = element;
  }

  /**
   * A built-in type such as {@code inet}, {@code interval} or {@code daterange}, whose values are
   * passed as their texts. Registering a function fails with 42704 if there is no such type.
   */
  public static SqlType<String> asText(String name) {
    return new SqlType<>(name.toLowerCase(Locale.ROOT), String.class);
  }

  /** The type of arrays of this type. Elements may be null. */
  public SqlType<List<@Nullable T>> array() {
    return new SqlType<>(name + "[]", List.class, this);
  }

  /** Its name in lower case, such as {@code integer[]}. */
  public String name() {
    return name;
  }

  /** The class of its values. */
  public Class<?> javaClass() {
    return javaClass;
  }

  /** The type of the elements if it is an array; else null. */
  public @Nullable SqlType<?> element() {
    return element;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof SqlType<?> type
            && name.equals(type.name)
            && javaClass.equals(type.javaClass)
            && Objects.equals(element, type.element));
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
