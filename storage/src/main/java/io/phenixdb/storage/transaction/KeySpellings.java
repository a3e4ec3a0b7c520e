package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys under which an index over VARCHAR columns has the values that refer to a CHAR key. Such
 * a value may end with any number of blanks, and each number is another key in the index.
 *
 * <p>This is a skip scan: one more blank is tried only while the index has an entry that starts
 * with it. Confined to the transaction's thread.
 */
record KeySpellings(TransactionReader reader, KeyProbe probe) {

  /** Whether a key has a CHAR where the index has a VARCHAR. */
  static boolean areNeeded(KeyProbe probe, ColumnVector[] key) {
    for (int i = 0; i < key.length; i++) {
      if (PaddedTexts.onlyFirstIsPadded(key[i].type(), probe.columns.types().get(i))) {
        return true;
      }
    }
    return false;
  }

  /** The spellings of one row of a key, each as columns of one row. None if it has a NULL. */
  List<ColumnVector[]> of(ColumnVector[] key, int row) {
    List<ColumnVector[]> spellings = new ArrayList<>();
    if (!ForeignKeys.anyNull(key, row)) {
      ColumnVector[] single = new ColumnVector[key.length];
      for (int i = 0; i < key.length; i++) {
        single[i] = key[i].gather(new int[] {row}, 1);
      }
      collect(single, 0, spellings);
    }
    return spellings;
  }

  /** Adds the spellings of a key whose columns before a position are settled. */
  private void collect(ColumnVector[] key, int position, List<ColumnVector[]> spellings) {
    if (position == key.length) {
      spellings.add(key);
      return;
    }
    DataType type = probe.columns.types().get(position);
    if (!PaddedTexts.onlyFirstIsPadded(key[position].type(), type)) {
      collect(key, position + 1, spellings);
      return;
    }
    byte[] text = PaddedTexts.unpadded((BytesColumn) key[position], 0);
    do {
      ColumnVector[] spelled = key.clone();
      spelled[position] = new BytesColumn(type, text, new int[] {0, text.length}, null, 1);
      collect(spelled, position + 1, spellings);
      text = PaddedTexts.withBlanks(text, 1);
    } while (hasEntry(key, position, text));
  }

  /** Whether any row version has the leading columns of a key, and then a text with a prefix. */
  private boolean hasEntry(ColumnVector[] key, int position, byte[] prefix) {
    KeyEncoder start = new KeyEncoder();
    for (int i = 0; i < position; i++) {
      start.append(probe.columns.types().get(i), key[i], 0);
    }
    List<KeyRange> range = List.of(KeyRange.startingWith(start.appendTextPrefix(prefix)));
    return reader.scanIndex(probe, range, false, _ -> true).next(new long[1], 1) > 0;
  }
}
