package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.Arrays;
import java.util.List;

/**
 * The columns of an index, and the keys that a row has in it. A row has one key in an ordinary
 * index, at most one in a partial index, and one for each term in an inverted index. Immutable.
 */
public final class IndexColumns {
  private final ColumnSelection selection;
  private final List<DataType> types;

  /** Whether the last column holds the condition of a partial index. */
  private final boolean partial;

  /** Whether the first column is an array whose elements are the keys. */
  private final boolean inverted;

  /** The position of the column that is kept as an {@link IntervalKey}, or -1. */
  private final int interval;

  /** The columns with the given ordinals. */
  public IndexColumns(TableDefinition table, List<Integer> ordinals) {
    this(table, ordinals, -1);
  }

  /** The columns of an index. */
  public IndexColumns(TableDefinition table, LookupIndex index) {
    this(
        table,
        index.columns(),
        index instanceof IndexPrefix prefix && prefix.interval()
            ? prefix.intervalPosition(table)
            : -1);
  }

  private IndexColumns(TableDefinition table, List<Integer> ordinals, int interval) {
    this.interval = interval;
    int[] positions = new int[ordinals.size()];
    Arrays.setAll(positions, ordinals::get);
    this.selection = ColumnSelection.of(table, positions);
    this.partial = table.columns().get(ordinals.getLast()).isIndexCondition();
    this.inverted = table.columns().get(ordinals.getFirst()).isIndexTerms();
    this.types = List.of(selection.types());
  }

  /** The ids of the columns, in the order of the key. Not to be changed. */
  public int[] ids() {
    return selection.ids();
  }

  /** The types of the columns. */
  public List<DataType> types() {
    return types;
  }

  /** Whether an index over these columns has the same entries as one over the others. */
  public boolean sameAs(IndexColumns other) {
    return ids().length == other.ids().length && startWith(other);
  }

  /** Whether an index over these columns finds all rows by the values of the others. */
  public boolean startWith(IndexColumns prefix) {
    int width = prefix.ids().length;
    if (interval != prefix.interval || width > ids().length || (partial && width < ids().length)) {
      return false;
    }
    for (int i = 0; i < width; i++) {
      if (ids()[i] != prefix.ids()[i]
          || !KeyEncoder.encodesAlike(types.get(i), prefix.types.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Reads the columns of a block's first rows. */
  public ColumnVector[] read(RowBlock block, int rows) {
    ColumnVector[] key = new ColumnVector[types.size()];
    for (int i = 0; i < key.length; i++) {
      key[i] = selection.column(i, block, rows);
    }
    return key;
  }

  /** Reads the columns of some rows. */
  ColumnVector[] read(LocatedRows rows) {
    return rows.read(selection).columns();
  }

  /** Reads the columns of one row of a block. */
  public ColumnVector[] readRow(RowBlock block, int offset) {
    ColumnVector[] key = new ColumnVector[types.size()];
    for (int i = 0; i < key.length; i++) {
      key[i] = selection.values(i, block, new int[] {offset}, 1);
    }
    return key;
  }

  /** Picks the columns from those of new rows; one that is missing is NULL. */
  public ColumnVector[] pick(int[] columnIds, ColumnVector[] columns, int rows) {
    ColumnVector[] key = new ColumnVector[types.size()];
    for (int i = 0; i < key.length; i++) {
      int at = 0;
      while (at < columnIds.length && columnIds[at] != ids()[i]) {
        at++;
      }
      key[i] = at < columnIds.length ? columns[at] : NullColumns.of(types.get(i), rows);
    }
    return key;
  }

  /** The number of keys that a row has. */
  public int keyCount(ColumnVector[] key, int row) {
    if ((partial && key[key.length - 1].isNull(row))
        || (inverted && key[0].isNull(row))
        || (isInterval() && key[interval].isNull(row))) {
      return 0;
    }
    return inverted && key[0] instanceof ArrayColumn terms
        ? terms.offsets()[row + 1] - terms.offsets()[row]
        : 1;
  }

  /** Encodes one of the {@link #keyCount} keys of a row, and returns the encoder. */
  public KeyEncoder encode(ColumnVector[] key, int row, int number, KeyEncoder encoder) {
    if (inverted && key[0] instanceof ArrayColumn terms) {
      ColumnVector elements = terms.elements();
      return encoder.clear().append(elements.type(), elements, terms.offsets()[row] + number);
    }
    if (isInterval()) {
      return intervalOf(key, row).appendTo(beforeInterval(key, row, encoder));
    }
    boolean unused = encoder.encode(types, key, row);
    return encoder;
  }

  /** Whether this is an interval index. */
  public boolean isInterval() {
    return interval >= 0;
  }

  /** The ranges of an interval index with the rows that have a row's values and may overlap it. */
  public List<KeyRange> overlapping(ColumnVector[] key, int row) {
    KeyRange equal = KeyRange.startingWith(beforeInterval(key, row, new KeyEncoder()));
    return intervalOf(key, row).overlapping().stream().map(equal::followedBy).toList();
  }

  private IntervalKey intervalOf(ColumnVector[] key, int row) {
    return key[interval] instanceof LongColumn starts
        ? IntervalKey.between(starts.get(row), ((LongColumn) key[interval + 1]).get(row))
        : IntervalKey.of(key[interval], row);
  }

  private KeyEncoder beforeInterval(ColumnVector[] key, int row, KeyEncoder encoder) {
    encoder.clear();
    for (int i = 0; i < interval; i++) {
      encoder.append(types.get(i), key[i], row);
    }
    return encoder;
  }
}
