package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The values of unique keys that rows of one batch have taken. A row takes the values of all its
 * keys or none. A value with a NULL conflicts with nothing. Confined to one thread.
 */
final class ClaimedKeys {

  /** By key and row: the number of the row's value, or {@link KeyIndex#ABSENT}. */
  private final int[][] values;

  /** By key and number of a value. */
  private final boolean[][] taken;

  /**
   * Keys of which no value is taken yet.
   *
   * @param keys for each key, its columns of the rows
   */
  ClaimedKeys(List<Batch> keys) {
    values = keys.stream().map(ClaimedKeys::numbered).toArray(int[][]::new);
    taken = keys.stream().map(key -> new boolean[key.size()]).toArray(boolean[][]::new);
  }

  /** Whether two rows have the same value of a key, given its columns. */
  static boolean repeats(Batch key) {
    if (key.size() < 2) {
      return false;
    }
    ClaimedKeys claimed = new ClaimedKeys(List.of(key));
    return !IntStream.range(0, key.size()).allMatch(claimed::claim);
  }

  /** Takes the values of a row; false if another row has taken one of them. */
  boolean claim(int row) {
    for (int key = 0; key < values.length; key++) {
      if (values[key][row] != KeyIndex.ABSENT && taken[key][values[key][row]]) {
        return false;
      }
    }
    for (int key = 0; key < values.length; key++) {
      if (values[key][row] != KeyIndex.ABSENT) {
        taken[key][values[key][row]] = true;
      }
    }
    return true;
  }

  private static int[] numbered(Batch key) {
    ColumnVector[] columns = key.columns();
    List<DataType> types = Arrays.stream(columns).map(ColumnVector::type).toList();
    int[] numbers = new int[key.size()];
    KeyIndex.of(types, Collections.nCopies(types.size(), false))
        .assign(columns, key.size(), numbers, true);
    return numbers;
  }
}
