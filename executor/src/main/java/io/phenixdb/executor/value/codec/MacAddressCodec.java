package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** MACADDR: {@code 08:00:2b:01:02:03}. The key has the six bytes. */
final class MacAddressCodec implements TypeCodec {
  private static final HexFormat COLONS = HexFormat.ofDelimiter(":");
  private static final int LENGTH_BYTES = 6;
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:xx([:-])(?:xx\\1){4}xx|x{6}[:-]?x{6}|x{4}([.-])x{4}\\2x{4})"
              .replace("x", "[0-9a-fA-F]"));

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    if (!TEXT.matcher(text.strip()).matches()) {
      throw Errors.badText(text, type);
    }
    return ExtendedValues.of(HexFormat.of().parseHex(text.strip().replaceAll("[:.-]", "")));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return COLONS.formatHex(value, 0, LENGTH_BYTES);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.bytes(ExtendedValues.key(value));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return COLONS.formatHex(in.bytes(LENGTH_BYTES));
  }
}
