package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Locale;

/** CITEXT. The key is the text in lower case; the tail has the text where it differs from that. */
final class CaselessTextCodec implements TypeCodec {
  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String lower = text.toLowerCase(Locale.ROOT);
    return ExtendedValues.of(
        lower.getBytes(StandardCharsets.UTF_8),
        lower.equals(text) ? new byte[0] : text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    byte[] tail = ExtendedValues.tail(value);
    return new String(tail.length > 0 ? tail : ExtendedValues.key(value), StandardCharsets.UTF_8);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.text(text(value, type, TextOutput.standard(ZoneOffset.UTC)));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return in.text(in.remaining());
  }
}
