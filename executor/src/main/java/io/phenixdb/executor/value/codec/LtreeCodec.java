package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.ltree.LabelPath;
import io.phenixdb.executor.value.ltree.LabelQuery;
import io.phenixdb.executor.value.ltree.PathQuery;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;

/** LTREE, and LQUERY and LTXTQUERY, whose keys are their canonical texts. */
final class LtreeCodec implements TypeCodec {
  private static final int BINARY_VERSION = 1;

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    if (type.is(ExtendedKind.LTREE)) {
      return LabelPath.parse(text).encode();
    }
    Object query = type.is(ExtendedKind.LQUERY) ? new PathQuery(text) : LabelQuery.parse(text);
    return ExtendedValues.of(query.toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return type.is(ExtendedKind.LTREE)
        ? LabelPath.decode(value).toString()
        : new String(ExtendedValues.key(value), StandardCharsets.UTF_8);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    out.integer(BINARY_VERSION, 1).text(text(value, type, TextOutput.standard(ZoneOffset.UTC)));
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    if (in.integer(1) != BINARY_VERSION) {
      throw BinaryInput.malformed(type, "has an unknown version");
    }
    return in.text(in.remaining());
  }
}
