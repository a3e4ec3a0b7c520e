package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.key.KeyEncoder;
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

  /** The columns with the given ordinals. */
  public IndexColumns(TableDefinition table, List<Integer> ordinals) {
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
    if (width > ids().length || (partial && width < ids().length)) {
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
    if ((partial && key[key.length - 1].isNull(row)) || (inverted && key[0].isNull(row))) {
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
    boolean unused = encoder.encode(types, key, row);
    return encoder;
  }
}
