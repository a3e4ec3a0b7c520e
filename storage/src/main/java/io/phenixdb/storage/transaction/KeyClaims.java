package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.transaction.lock.Claim;

/** The locks on values of a key, which have no NULL. Stateless. */
final class KeyClaims {
  private static final int INSERTION = 1;
  private static final int SHARING = 2;

  private KeyClaims() {}

  /** The lock of a transaction that inserts a key. */
  static Claim insertion(
      long tableId, IndexColumns columns, ColumnVector[] key, int row, KeyEncoder encoder) {
    return claim(tableId, columns, hash(columns, key, row, encoder), INSERTION);
  }

  /** The lock that the key sharers of a row have. */
  static Claim sharing(
      long tableId, IndexColumns columns, ColumnVector[] key, int row, KeyEncoder encoder) {
    return claim(tableId, columns, hash(columns, key, row, encoder), SHARING);
  }

  /** A hash of a key. A single integer is its own hash. */
  static long hash(IndexColumns columns, ColumnVector[] key, int row, KeyEncoder encoder) {
    if (key.length == 1 && key[0] instanceof LongColumn integers) {
      return integers.get(row);
    }
    boolean unused = encoder.encode(columns.types(), key, row);
    return encoder.hash();
  }

  private static Claim claim(long tableId, IndexColumns columns, long hash, int kind) {
    long mixed = kind;
    for (int columnId : columns.ids()) {
      mixed = mix(mix(mixed) + columnId);
    }
    return Claim.ofKey(tableId, mix(mixed + hash));
  }

  static long mix(long value) {
    long product = value * 0x9E3779B97F4A7C15L;
    return product ^ product >>> Integer.SIZE;
  }
}
