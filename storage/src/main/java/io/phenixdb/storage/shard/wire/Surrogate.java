package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a class that is not a record as a value of another type.
 *
 * @param form the type that is sent in its place
 */
public record Surrogate<T, F>(
    Class<T> type, Class<F> form, Function<T, F> toForm, Function<F, T> fromForm) {
  Codec codec(Codec forms) {
    return new Codec() {
      @Override
      public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
        forms.write(toForm.apply(type.cast(value)), out, catalog);
      }

      @Override
      public Object read(ByteReader in, Catalog catalog) {
        return fromForm.apply(form.cast(requireNonNull(forms.read(in, catalog))));
      }
    };
  }
}
