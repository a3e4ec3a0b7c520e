package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.ColumnBuilder;

/**
 * An encoded block with random access to its rows, from {@link BlockCodec#open}. It shares memory
 * with the bytes that it was made of. Confined to one thread.
 */
@FunctionalInterface
public interface EncodedColumn {

  /**
   * Appends the value of a row, NULL included.
   *
   * @param row one of the block's
   * @param out a column of the block's type
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when the bytes are no such block
   */
  void append(int row, ColumnBuilder out);
}
