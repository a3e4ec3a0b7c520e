package io.phenixdb.storage.shard.wire;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/** Writes and reads the values of one declared type. Thread-safe. */
public interface Codec {
  /**
   * Writes a value.
   *
   * @param catalog a table that it contains is written as its id
   */
  void write(@Nullable Object value, ByteWriter out, Catalog catalog);

  /**
   * Reads a value.
   *
   * @param catalog equal to the one that the value was written with
   * @throws io.phenixdb.storage.error.DatabaseException XX001 for invalid bytes
   */
  @Nullable Object read(ByteReader in, Catalog catalog);
}
