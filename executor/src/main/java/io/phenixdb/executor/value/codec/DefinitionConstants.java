package io.phenixdb.executor.value.codec;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the literals of stored definitions with the settings of a session. Confined to the session.
 */
public record DefinitionConstants(Supplier<DatetimeInput> session) implements ConstantTexts {
  /** Sessions that differ in each setting, and in the time. */
  private static final List<DatetimeInput> PROBES =
      List.of(
          new DatetimeInput(ZoneOffset.UTC, DateOrder.YMD, () -> Instant.EPOCH, false),
          new DatetimeInput(
              ZoneOffset.ofHours(5), DateOrder.DMY, () -> Instant.ofEpochSecond(1_000_000), true),
          new DatetimeInput(ZoneOffset.UTC, DateOrder.MDY, () -> Instant.EPOCH, false));

  private static final Set<TypeKind> SESSION_KINDS =
      Set.of(
          TypeKind.DATE,
          TypeKind.TIME,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMP_TZ,
          TypeKind.EXTENDED);

  @Override
  public String fixed(String literal, DataType type) {
    Object value =
        type.parts().anyMatch(part -> SESSION_KINDS.contains(part.kind()))
            ? read(literal, type, session.get())
            : null;
    if (value == null || alwaysMeans(literal, type, value)) {
      return literal;
    }
    String text = write(value, type);
    return alwaysMeans(text, type, value) ? text : literal;
  }

  private static boolean alwaysMeans(String text, DataType type, Object value) {
    return PROBES.stream().allMatch(probe -> Objects.deepEquals(value, read(text, type, probe)));
  }

  @Override
  public String converted(String literal, DataType before, DataType after) {
    Object old = read(literal, before, session.get());
    if (old == null) {
      return literal;
    }
    String text = write(requireNonNull(converted(old, before, after)), after);
    return text.equals(write(old, before)) ? literal : text;
  }

  /** Labels keep their codes. Fields keep their positions, unless one is added or dropped. */
  private @Nullable Object converted(@Nullable Object value, DataType from, DataType to) {
    if (value == null
        || from.equals(to)
        || (from.enumeration() != null && from.definedId() == to.definedId())) {
      return value;
    }
    if (from.component() instanceof DataType element && to.component() instanceof DataType wanted) {
      return Arrays.stream((Object[]) value)
          .map(each -> converted(each, element, wanted))
          .toArray();
    }
    if (!(from.row() instanceof RowType old) || !(to.row() instanceof RowType row)) {
      return CastText.parse(write(value, from), to, ZoneOffset.UTC);
    }
    @Nullable Object[] stored = RowCodec.fields((byte[]) value);
    @Nullable Object[] fields = new Object[row.fields().size()];
    for (int i = 0; i < fields.length; i++) {
      int position =
          fields.length == old.fields().size() ? i : old.position(row.fields().get(i).name());
      fields[i] =
          position < 0
              ? null
              : converted(stored[position], old.types().get(position), row.types().get(i));
    }
    return RowCodec.box(fields, to);
  }

  /** Null for an invalid text, which fails when the definition is used. */
  private static @Nullable Object read(String text, DataType type, DatetimeInput settings) {
    try {
      return CastText.parse(text, type, settings);
    } catch (DatabaseException invalid) {
      return null;
    }
  }

  /** A moment keeps its local time, and gains the offset. */
  private String write(Object value, DataType type) {
    return ValueText.of(type, value, TextOutput.postgres(session.get().zone()));
  }
}
