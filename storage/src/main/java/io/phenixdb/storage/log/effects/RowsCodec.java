package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.delta.StoredColumns.Encoded;
import java.lang.foreign.MemorySegment;
import java.util.function.IntPredicate;

/** The columns of new rows in a log record: their number, then the id and the values of each. */
final class RowsCodec {
  private RowsCodec() {}

  /**
   * Writes some of the columns.
   *
   * @param wanted tests their ids
   * @param local whether the log is read by no other node, which may be of an earlier release
   */
  static void write(InsertedRows rows, IntPredicate wanted, boolean local, ByteWriter out) {
    int[] ids = rows.columnIds();
    int count = 0;
    for (int id : ids) {
      count += wanted.test(id) ? 1 : 0;
    }
    out.putVarLong(count);
    StoredColumns file = rows.wholeFile();
    Batch batch = file == null && count > 0 ? rows.rows() : null;
    for (int i = 0; i < ids.length; i++) {
      if (!wanted.test(ids[i])) {
        continue;
      }
      out.putVarLong(ids[i]);
      if (file != null && (local || !ColumnCodec.isPacked(file.encoded(i).bytes()))) {
        out.putBytes(file.encoded(i).bytes());
      } else if (file != null) {
        ColumnCodec.write(file.column(file.ids()[i], file.types()[i]), out);
      } else if (batch != null && local) {
        ColumnCodec.writePacked(batch.column(i), out);
      } else if (batch != null) {
        ColumnCodec.write(batch.column(i), out);
      }
    }
  }

  /** Reads rows. If the payload that the reader reads is in a file, they stay there. */
  static InsertedRows read(
      TableDefinition table, long[] rowIds, ByteReader in, MemorySegment payload) {
    if (payload.isNative()) {
      return new InsertedRows(rowIds, locate(table, rowIds.length, in, payload));
    }
    int width = in.getCount(2);
    int[] columnIds = new int[width];
    ColumnVector[] columns = new ColumnVector[width];
    for (int i = 0; i < width; i++) {
      columnIds[i] = (int) in.getVarLong();
      columns[i] = ColumnCodec.read(type(table, columnIds[i], in), rowIds.length, in);
    }
    return new InsertedRows(rowIds, columnIds, Batch.of(rowIds.length, columns), true);
  }

  /** Finds the columns in the payload that the reader reads, without decoding them. */
  static StoredColumns locate(
      TableDefinition table, int rows, ByteReader in, MemorySegment payload) {
    int width = in.getCount(2);
    int[] columnIds = new int[width];
    DataType[] types = new DataType[width];
    Encoded[] columns = new Encoded[width];
    for (int i = 0; i < width; i++) {
      columnIds[i] = (int) in.getVarLong();
      types[i] = type(table, columnIds[i], in);
      int start = in.position();
      ColumnCodec.skip(rows, in);
      columns[i] = Encoded.in(payload, start, in.position());
    }
    return new StoredColumns(rows, columnIds, types, columns);
  }

  private static DataType type(TableDefinition table, int id, ByteReader in) {
    for (ColumnDefinition column : table.columns()) {
      if (column.id() == OriginColumns.valuesOf(id)) {
        return OriginColumns.isOrigin(id) ? DataType.BIGINT : column.type();
      }
    }
    throw in.corrupt("a value of column " + id + ", which table " + table.name() + " lacks");
  }
}
