package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares an index with the keys of its rows, by sums of hashes that do not depend on the order of
 * the rows. Confined to one thread, which holds a snapshot.
 */
public final class KeyDigest {
  private final OrderedIndex ordered;
  private final @Nullable HashIndex hash;

  /** Rows with smaller ids need not be in the hash table. */
  private final long firstHashed;

  private long orderedSum;
  private long hashedSum;

  KeyDigest(OrderedIndex ordered, @Nullable HashIndex hash) {
    this.ordered = ordered;
    this.hash = hash;
    this.firstHashed = ordered.files().below();
  }

  static long of(long keyHash, long rowId) {
    return EncodedKey.mix(EncodedKey.mix(keyHash) ^ rowId);
  }

  /** Expects an entry with the content of an encoder in the ordered index. */
  public void expect(KeyEncoder key, long rowId) {
    orderedSum += of(key.hash(), rowId);
  }

  /**
   * Expects a key without NULLs, which the encoder holds too, in the hash table if there is one.
   */
  public void expectHashed(ColumnVector[] key, int row, KeyEncoder encoded, long rowId) {
    if (hash != null && rowId >= firstHashed) {
      hashedSum += of(hash.hash(key, row, encoded), rowId);
    }
  }

  /** Whether the entries of the visible rows are the expected ones, and every run is sorted. */
  public boolean matches(LongPredicate visible) {
    long sum = 0;
    EncodedKey key = new EncodedKey();
    EncodedKey scratch = new EncodedKey();
    for (KeyRun run : ordered.runs()) {
      for (long entry = 0; entry < run.entries(); entry++) {
        run.load(entry, key);
        if (entry + 1 < run.entries() && run.isLess(entry + 1, key, scratch)) {
          return false;
        }
        sum += visible.test(run.rowId(entry)) ? of(key.hash(), run.rowId(entry)) : 0;
      }
    }
    return sum == orderedSum
        && (hash == null
            || hash.digest(rowId -> rowId >= firstHashed && visible.test(rowId)) == hashedSum
            || ordered.files().below() != firstHashed); // Its rows have moved meanwhile.
  }
}
