package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map: the count, then each key and its value. */
record MapCodec(Codec keys, Codec values) implements Codec {
  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    Map<?, ?> map = (Map<?, ?>) requireNonNull(value);
    out.putVarLong(map.size());
    map.forEach((key, item) -> {
      keys.write(key, out, catalog);
      values.write(item, out, catalog);
    });
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
    for (int left = in.getCount(2); left > 0; left--) {
      map.put(keys.read(in, catalog), values.read(in, catalog));
    }
    return map;
  }
}
