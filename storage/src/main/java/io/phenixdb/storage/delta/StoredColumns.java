package io.phenixdb.storage.delta;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.codec.EncodedVectors;
import io.phenixdb.storage.column.type.DataType;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/**
 * The columns of some rows in a mapped file, one after the other, as {@link ColumnCodec} writes
 * them. A column is decoded each time it is asked for. Immutable.
 */
public final class StoredColumns {
  private final int rows;
  private final int[] ids;
  private final DataType[] types;
  private final Encoded[] columns;

  /**
   * The bytes of a column.
   *
   * @param source the segment that they are a slice of, which keeps a temporary file mapped
   */
  public record Encoded(MemorySegment bytes, MemorySegment source) {
    /** A range of a segment. */
    public static Encoded in(MemorySegment source, long from, long to) {
      return new Encoded(source.asSlice(from, to - from), source);
    }
  }

  /**
   * Columns that are in a file already.
   *
   * @param types of the columns when they were written
   * @param columns the bytes of each
   */
  public StoredColumns(int rows, int[] ids, DataType[] types, Encoded[] columns) {
    if (columns.length != ids.length || types.length != ids.length) {
      throw new IllegalArgumentException(columns.length + " columns for " + ids.length);
    }
    this.rows = rows;
    this.ids = ids;
    this.types = types;
    this.columns = columns;
  }

  /** The columns that a table still has, with their current types. */
  public StoredColumns of(TableDefinition table) {
    int[] keptIds = OriginColumns.stored(table, this::has);
    DataType[] keptTypes = new DataType[keptIds.length];
    Encoded[] keptColumns = new Encoded[keptIds.length];
    for (int i = 0; i < keptIds.length; i++) {
      keptTypes[i] = OriginColumns.type(table, keptIds[i]);
      keptColumns[i] = columns[find(keptIds[i])];
    }
    return new StoredColumns(rows, keptIds, keptTypes, keptColumns);
  }

  /** The same columns with other bytes for one of them, as {@link #encoded(ColumnVector)} says. */
  public StoredColumns with(int columnId, Encoded bytes) {
    Encoded[] changed = columns.clone();
    changed[find(columnId)] = bytes;
    return new StoredColumns(rows, ids, types, changed);
  }

  /** The bytes of a column in memory. */
  public static Encoded encoded(ColumnVector column) {
    ByteWriter writer = new ByteWriter(0);
    ColumnCodec.write(column, writer);
    return Encoded.in(MemorySegment.ofArray(writer.toByteArray()).asReadOnly(), 0, writer.size());
  }

  /** Number of rows. */
  public int rows() {
    return rows;
  }

  /** The ids of the columns; not to be changed. */
  public int[] ids() {
    return ids;
  }

  /** Their types when they were written; not to be changed. */
  public DataType[] types() {
    return types;
  }

  /** The mean size of the values of a column that is there. */
  int meanBytes(int columnId) {
    int place = find(columnId);
    MemorySegment column = columns[place].bytes();
    return ColumnCodec.isPacked(column)
        ? Math.max(Long.BYTES, RowSizes.nominalBytes(types[place]))
        : (int) (column.byteSize() / rows);
  }

  /** Whether a column is there. */
  public boolean has(int columnId) {
    return find(columnId) >= 0;
  }

  private int find(int columnId) {
    for (int i = 0; i < ids.length; i++) {
      if (ids[i] == columnId) {
        return i;
      }
    }
    return -1;
  }

  /**
   * All rows of a column; NULLs when it is not there.
   *
   * @param type that the column has in the reader's catalog, of the same layout
   */
  public ColumnVector column(int columnId, DataType type) {
    int column = find(columnId);
    return column < 0
        ? NullColumns.of(type, rows)
        : ColumnCodec.read(
            type, rows, new ByteReader(encoded(column).bytes().asByteBuffer(), "a temporary file"));
  }

  /** The bytes of a column, by its place among them. */
  public Encoded encoded(int column) {
    return columns[column];
  }

  /** The vectors of a column that is there, without decoding all of them. */
  public VectorBlock vectors(int columnId, DataType type) {
    ByteBuffer bytes = encoded(find(columnId)).bytes().asByteBuffer();
    return EncodedVectors.ofColumn(new ByteReader(bytes.slice(), "a temporary file"), type, rows)
        .in(bytes);
  }
}
