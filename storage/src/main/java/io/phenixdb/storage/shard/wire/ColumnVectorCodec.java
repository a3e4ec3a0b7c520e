package io.phenixdb.storage.shard.wire;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/** A column: its type, its size, and its values as in the commit log. */
record ColumnVectorCodec(Codec types) implements Codec {
  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    ColumnVector column = (ColumnVector) requireNonNull(value);
    types.write(column.type(), out, catalog);
    out.putVarLong(column.size());
    ColumnCodec.write(column, out);
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    DataType type = (DataType) requireNonNull(types.read(in, catalog));
    return ColumnCodec.read(type, in.getCount(1), in);
  }
}
