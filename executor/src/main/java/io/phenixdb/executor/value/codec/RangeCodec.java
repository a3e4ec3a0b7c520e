package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The range types: {@code [1,5)}, {@code (,"2026-01-01 00:00:00"]} or {@code empty}. */
final class RangeCodec implements TypeCodec {
  private static final String SPECIAL = "()[],";
  private static final int EMPTY = 1;
  private static final int LOWER_INCLUDED = 2;
  private static final int UPPER_INCLUDED = 4;
  private static final int NO_LOWER = 8;
  private static final int NO_UPPER = 16;

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String trimmed = text.strip();
    if (trimmed.equalsIgnoreCase("empty")) {
      return ValueRange.EMPTY.encode(type);
    }
    List<@Nullable String> texts = new FieldText(trimmed, type).fields(")]");
    if (texts.size() != 2 || "([".indexOf(trimmed.charAt(0)) < 0) {
      throw Errors.badText(text, type);
    }
    @Nullable Object[] bounds =
        texts.stream()
            .map(bound ->
                bound == null ? null : CastText.parse(bound, ValueRange.boundType(type), datetimes))
            .toArray();
    String brackets = trimmed.charAt(0) + trimmed.substring(trimmed.length() - 1);
    return ValueRange.of(bounds[0], bounds[1], brackets, type).encode(type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    ValueRange range = ValueRange.decode(value);
    Function<ValueRange.Cut, @Nullable String> bound =
        cut ->
            cut.bound() == null
                ? null
                : ValueText.of(ValueRange.boundType(type), cut.bound(), output.forFields());
    return text(flags(range), bound.apply(range.lower()), bound.apply(range.upper()));
  }

  private static String text(int flags, @Nullable String lower, @Nullable String upper) {
    if ((flags & EMPTY) != 0) {
      return "empty";
    }
    return ((flags & LOWER_INCLUDED) != 0 ? "[" : "(")
        + (lower == null ? "" : FieldText.quoted(lower, SPECIAL))
        + ","
        + (upper == null ? "" : FieldText.quoted(upper, SPECIAL))
        + ((flags & UPPER_INCLUDED) != 0 ? "]" : ")");
  }

  private static int flags(ValueRange range) {
    return range.isEmpty()
        ? EMPTY
        : (range.includesLower() ? LOWER_INCLUDED : 0)
            | (range.includesUpper() ? UPPER_INCLUDED : 0)
            | (range.lower().bound() == null ? NO_LOWER : 0)
            | (range.upper().bound() == null ? NO_UPPER : 0);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    ValueRange range = ValueRange.decode(value);
    out.integer(flags(range), 1);
    for (ValueRange.Cut cut : List.of(range.lower(), range.upper())) {
      if (cut.bound() != null) {
        out.value(ValueRange.boundType(type), cut.bound());
      }
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    int flags = (int) in.integer(1);
    long oid = PostgresType.oid(ValueRange.boundType(type));
    String lower = (flags & (EMPTY | NO_LOWER)) != 0 ? null : in.valueText(oid);
    return text(flags, lower, (flags & (EMPTY | NO_UPPER)) != 0 ? null : in.valueText(oid));
  }
}
