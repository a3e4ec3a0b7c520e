package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The multirange types: ranges in braces, separated by commas. */
final class MultirangeCodec implements TypeCodec {
  private final RangeCodec ranges = new RangeCodec();

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String trimmed = text.strip();
    if (!trimmed.startsWith("{") || !trimmed.endsWith("}")) {
      throw Errors.badText(text, type);
    }
    String list = trimmed.substring(1, trimmed.length() - 1).strip();
    List<ValueRange> parts = new ArrayList<>();
    for (int start = 0, end = 0; end < list.length(); start = end + 1) {
      end = endOfRange(list, start);
      parts.add(
          ValueRange.decode(
              ranges.parse(list.substring(start, end), Multirange.rangeType(type), datetimes)));
    }
    return new Multirange(parts).encode(type);
  }

  /**
   * The position of the next comma outside of brackets, or the end. No valid bound has a bracket.
   */
  private static int endOfRange(String list, int start) {
    boolean inside = false;
    int at = start;
    for (; at < list.length() && (inside || list.charAt(at) != ','); at++) {
      inside ^= "()[]".indexOf(list.charAt(at)) >= 0;
    }
    return at;
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    DataType range = Multirange.rangeType(type);
    return Multirange.decode(value, type).ranges().stream()
        .map(each -> ranges.text(each.encode(range), range, output))
        .collect(Collectors.joining(",", "{", "}"));
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    return to.extension() != null && from.equals(to.extension().rangeType())
        ? range -> Multirange.ofRange((byte[]) range)
        : null;
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    DataType range = Multirange.rangeType(type);
    List<ValueRange> parts = Multirange.decode(value, type).ranges();
    out.integer(parts.size(), Integer.BYTES);
    parts.forEach(part -> out.value(range, part.encode(range)));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    StringJoiner text = new StringJoiner(",", "{", "}");
    for (long left = in.integer(Integer.BYTES); left != 0; left--) {
      text.add(in.valueText(PostgresType.oid(Multirange.rangeType(type))));
    }
    return text.toString();
  }
}
