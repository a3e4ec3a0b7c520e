package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import java.lang.foreign.MemorySegment;

/**
 * The values of a new column in row versions that are older than the column. A patch without rows
 * only reserves the column. Immutable.
 *
 * @param schema as in {@link TableEffects}
 * @param encoded a list of row ids and a column, as docs/formats/commit-log.md describes them
 */
public record ColumnPatch(
    long tableId, PendingColumn column, String schema, MemorySegment encoded) {

  /** The values of the rows with some ids, which must ascend. */
  public static ColumnPatch of(
      TableDefinition table, PendingColumn column, long[] rowIds, ColumnVector values) {
    ByteWriter out = new ByteWriter(0);
    EffectsCodec.writeRuns(rowIds, out);
    ColumnCodec.write(values, out);
    String schema = table.name().schema();
    return new ColumnPatch(
        table.id(),
        column,
        schema.equals(Catalog.DEFAULT_SCHEMA) ? "" : schema,
        MemorySegment.ofArray(out.toByteArray()));
  }

  /** The same patch with its bytes in another place. */
  public ColumnPatch at(MemorySegment copy) {
    return new ColumnPatch(tableId, column, schema, copy);
  }

  /** Decodes the row ids. */
  public long[] rowIds() {
    return rowIds(reader());
  }

  /** Each row has a value of at least one byte. */
  private static long[] rowIds(ByteReader in) {
    long[] rowIds = EffectsCodec.readRuns(in, in.remaining());
    long previous = 0;
    for (long rowId : rowIds) {
      if (rowId <= previous) {
        throw in.corrupt("row " + rowId + " after row " + previous);
      }
      previous = rowId;
    }
    return rowIds;
  }

  /** Decodes the values. */
  public ColumnVector values(DataType type) {
    ByteReader in = reader();
    return ColumnCodec.read(type, rowIds(in).length, in);
  }

  private ByteReader reader() {
    return new ByteReader(encoded.asByteBuffer(), "a column patch");
  }
}
