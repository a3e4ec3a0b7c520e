package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A list, a set or an array of objects: the count, then the elements.
 *
 * @param finisher turns the decoded elements into the declared type
 */
record CollectionCodec(Codec element, Function<List<@Nullable Object>, Object> finisher)
    implements Codec {
  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    Collection<?> items =
        value instanceof Object[] array
            ? Arrays.asList(array)
            : (Collection<?>) requireNonNull(value);
    out.putVarLong(items.size());
    for (Object item : items) {
      element.write(item, out, catalog);
    }
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    List<@Nullable Object> items = new ArrayList<>();
    for (int left = in.getCount(1); left > 0; left--) {
      items.add(element.read(in, catalog));
    }
    return finisher.apply(items);
  }
}
