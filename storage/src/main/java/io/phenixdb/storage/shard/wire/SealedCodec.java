package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.protocol.WireNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value of a sealed type: the tag of its class, then the value. */
final class SealedCodec implements Codec {
  private final Codecs codecs;
  private final Map<String, Class<?>> permitted = new HashMap<>();

  SealedCodec(Class<?> type, Codecs codecs) {
    this.codecs = codecs;
    permit(type);
  }

  private void permit(Class<?> type) {
    if (type.isSealed() && !type.isEnum()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::permit);
    } else if (permitted.put(WireNames.of(type), type) instanceof Class<?> other && other != type) {
      throw new IllegalArgumentException(type + " and " + other + " have the same tag");
    }
  }

  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    Class<?> type =
        value instanceof Enum<?> constant
            ? constant.getDeclaringClass()
            : requireNonNull(value).getClass();
    out.putString(WireNames.of(type));
    codecs.of(type).write(value, out, catalog);
  }

  @Override
  public @Nullable Object read(ByteReader in, Catalog catalog) {
    String name = in.getString();
    Class<?> type = permitted.get(name);
    if (type == null) {
      throw in.corrupt("a value of the unknown kind " + name);
    }
    return codecs.of(type).read(in, catalog);
  }
}
