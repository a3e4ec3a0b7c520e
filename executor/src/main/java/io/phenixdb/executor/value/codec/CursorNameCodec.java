package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.charset.StandardCharsets;

/** REFCURSOR. The key is the name in UTF-8. */
final class CursorNameCodec implements TypeCodec {
  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    return ExtendedValues.of(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return new String(ExtendedValues.key(value), StandardCharsets.UTF_8);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.text(new String(ExtendedValues.key(value), StandardCharsets.UTF_8));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    return in.text(in.remaining());
  }
}
