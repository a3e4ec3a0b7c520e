package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index. Its options and its predicate do not travel, so the receiver takes the
 * definition from its catalog.
 */
record TextIndexCodec(Codec definition) implements Codec {
  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    definition.write(value, out, catalog);
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    TextIndexDefinition sent = (TextIndexDefinition) requireNonNull(definition.read(in, catalog));
    return catalog.textIndexesOf(sent.tableId()).stream()
        .filter(index -> index.id() == sent.id())
        .findFirst()
        .orElse(sent);
  }
}
