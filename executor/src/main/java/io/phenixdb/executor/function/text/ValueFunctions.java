package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.comparison.DomainValues;
import io.phenixdb.executor.function.comparison.Extremes;
import io.phenixdb.executor.function.comparison.PartitionHash;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Functions that describe values: their type, their digits, how many are NULL, and human-readable
 * sizes.
 */
public final class ValueFunctions {
  private static final String[] SIZE_UNITS = {"bytes", "kB", "MB", "GB", "TB", "PB"};

  /** Up to here a size keeps its unit. */
  private static final long LARGEST_OF_UNIT = 10 * 1024;

  private ValueFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(ValueFunction function) {
    return switch (function) {
      case GREATEST -> args -> Extremes.of(args, 1);
      case LEAST -> args -> Extremes.of(args, -1);
      case PG_TYPEOF -> args -> (row, out) -> out.appendString(typeName(args.type(0)));
      case NUM_NULLS -> args -> (row, out) -> out.appendLong(nulls(args, row));
      case NUM_NONNULLS -> args -> (row, out) -> out.appendLong(args.count() - nulls(args, row));
      case POSTGRES_TEXT -> ValueFunctions::postgresText;
      case STANDARD_TEXT -> args -> (row, out) -> out.appendString(standardText(args, 0, row));
      case STANDARD_ELEMENTS ->
          args ->
              (row, out) ->
                  BoxedValues.append(
                      out,
                      elementTexts(
                          args.type(0),
                          BoxedValues.get(args.column(0), args.position(0, row)),
                          args.context().zone()));
      case PG_SIZE_PRETTY -> args -> (row, out) -> out.appendString(size(args.longAt(0, row)));
      case ELEMENT_ID -> args -> (row, out) -> out.appendString(elementId(args, row));
      case DOMAIN_VALUE -> DomainValues::of;
      case PARTITION_REMAINDER -> args -> PartitionHash.remainder(args, false);
      case PARTITION_HASH_REMAINDER -> args -> PartitionHash.remainder(args, true);
      case PARTITION_HASH ->
          args -> (row, out) -> out.appendLong(PartitionHash.ofValue(args, 0, row));
      case CHECKED_PARTS, PART, PER_ROW, LET, LET_VALUE ->
          throw new IllegalArgumentException(function + " has an evaluator of its own");
    };
  }

  private static String elementId(Arguments args, int row) {
    List<String> key = new ArrayList<>();
    for (int i = 1; i < args.count(); i++) {
      key.add(standardText(args, i, row));
    }
    return new ElementIdentifier(args.string(0, row), key).text();
  }

  private static String standardText(Arguments args, int index, int row) {
    return Objects.requireNonNull(
        ValueText.standard(args.column(index), args.position(index, row), args.context().zone()));
  }

  private static @Nullable Object elementTexts(DataType type, @Nullable Object value, ZoneId zone) {
    if (value == null) {
      return null;
    }
    return type.component() instanceof DataType element
        ? Arrays.stream((Object[]) value).map(each -> elementTexts(element, each, zone)).toArray()
        : ValueText.standard(type, value, zone).getBytes(StandardCharsets.UTF_8);
  }

  private static long nulls(Arguments args, int row) {
    long nulls = 0;
    for (int i = 0; i < args.count(); i++) {
      nulls += args.isNull(i, row) ? 1 : 0;
    }
    return nulls;
  }

  /** The name that PostgreSQL has for a type. */
  private static String typeName(DataType type) {
    return switch (type.kind()) {
      case NULL -> "unknown";
      case VARCHAR -> type.precision() > 0 ? "character varying" : "text";
      case CHAR -> "character";
      case DECIMAL -> "numeric";
      case DOUBLE -> "double precision";
      case VARBINARY -> "bytea";
      case TIME -> "time without time zone";
      case TIMESTAMP -> "timestamp without time zone";
      case TIMESTAMP_TZ -> "timestamp with time zone";
      case INTERVAL_MONTH, INTERVAL_MICROS -> "interval";
      case ARRAY -> typeName(Objects.requireNonNull(type.component())) + "[]";
      case ENUM -> Objects.requireNonNull(type.enumeration()).name();
      case EXTENDED ->
          type.row() != null
              ? type.row().name()
              : Objects.requireNonNull(PostgresType.of(type)).sqlName();
      case JSON -> type.toString().toLowerCase(Locale.ROOT);
      default -> type.kind().name().toLowerCase(Locale.ROOT);
    };
  }

  /** A number of bytes in the unit that leaves up to five digits. */
  private static String size(long bytes) {
    double size = bytes;
    int unit = 0;
    while (Math.abs(Math.rint(size)) >= LARGEST_OF_UNIT && unit < SIZE_UNITS.length - 1) {
      size /= 1024;
      unit++;
    }
    return Math.round(size) + " " + SIZE_UNITS[unit];
  }

  private static RowFunction postgresText(Arguments args) {
    TextOutput styles = args.context().textOutput();
    return (row, out) ->
        out.appendString(
            Objects.requireNonNull(ValueText.of(args.column(0), args.position(0, row), styles)));
  }
}
