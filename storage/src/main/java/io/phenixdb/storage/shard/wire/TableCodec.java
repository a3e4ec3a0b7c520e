package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/** A table: its id if both sides have it in their catalog, else 0 and the whole definition. */
record TableCodec(Codec definition) implements Codec {
  @Override
  @SuppressWarnings("ReferenceEquality")
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    TableDefinition table = (TableDefinition) requireNonNull(value);
    long id = catalog.table(table.id()) == table ? table.id() : 0;
    out.putLong(id);
    if (id == 0) {
      definition.write(table, out, catalog);
    }
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    long id = in.getLong();
    Object table = id == 0 ? definition.read(in, catalog) : catalog.table(id);
    if (table == null) {
      throw in.corrupt("the unknown table " + id);
    }
    return table;
  }
}
