package io.phenixdb.storage.key;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * An index over one column of layout LONG; no encoding, no allocation.
 *
 * <p>It knows the largest key that was ever added, so that looking for larger ones, as insertions
 * in the order of their keys do, touches no table.
 */
public final class LongKeyIndex extends KeyIndex {
  private static final VarHandle MAX_KEY;

  static {
    try {
      MAX_KEY = MethodHandles.lookup().findVarHandle(LongKeyIndex.class, "maxKey", long.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private volatile State state;

  // Written before a commit is published and read after: that order is all it needs.
  @SuppressWarnings("UnusedVariable")
  private long maxKey = Long.MIN_VALUE;

  /** The newest row of each key, what lies under it, and older rows in files; replaced together. */
  private record State(LongHashTable heads, RowChains chains, KeyRuns runs) {}

  LongKeyIndex(RowLiveness life) {
    state = new State(new LongHashTable(), new RowChains(life), KeyRuns.NONE);
  }

  /** No key that was ever added is larger; {@link Long#MIN_VALUE} at first. */
  public long maxKey() {
    return (long) MAX_KEY.getOpaque(this);
  }

  /** The newest accepted row with the key, or 0. */
  public long find(long key, LongPredicate accepts) {
    if (key > maxKey()) {
      return 0;
    }
    State current = state;
    long found = current.chains.find(current.heads.get(key), accepts);
    return found != 0 || current.runs.isEmpty() ? found : current.runs.find(key, null, accepts);
  }

  @Override
  public long find(ColumnVector[] key, int row, KeyEncoder encoder, LongPredicate accepts) {
    return key[0].isNull(row) ? 0 : find(((LongColumn) key[0]).get(row), accepts);
  }

  @Override
  public void forEach(ColumnVector[] key, int row, KeyEncoder encoder, LongConsumer consumer) {
    if (!key[0].isNull(row)) {
      long wanted = ((LongColumn) key[0]).get(row);
      State current = state;
      current.chains.forEach(current.heads.get(wanted), consumer);
      current.runs.forEach(wanted, null, consumer);
    }
  }

  @Override
  void forEachEntry(Entries consumer) {
    State current = state;
    current.heads.forEach(
        (key, head) -> current.chains.forEach(head, rowId -> consumer.accept(key, rowId)));
    current.runs.forEachEntry(consumer);
  }

  @Override
  public void add(ColumnVector[] key, int row, KeyEncoder encoder, long rowId) {
    if (!key[0].isNull(row)) {
      add(((LongColumn) key[0]).get(row), rowId);
    }
  }

  private void add(long key, long rowId) {
    if (key > maxKey()) {
      MAX_KEY.setOpaque(this, key);
    }
    State current = state;
    current.heads.link(key, rowId, current.chains);
  }

  @Override
  public void addAll(ColumnVector[] key, int from, int to, KeyEncoder encoder, long[] rowIds) {
    LongColumn column = (LongColumn) key[0];
    long[] values = column.values();
    boolean nulls = column.mayHaveNulls();
    state.heads.reserve(to - from);
    for (int row = from; row < to; row++) {
      if (!nulls || !column.isNull(row)) {
        add(values[row], rowIds[row]);
      }
    }
  }

  @Override
  public void rebuild(LongPredicate keep) {
    rebuild(keep, state.runs);
  }

  @Override
  void rebuild(LongPredicate keep, KeyRuns runs) {
    State old = state;
    State fresh = new State(new LongHashTable(), old.chains.fresh(), runs);
    if (runs.maxKey() > maxKey()) {
      MAX_KEY.setOpaque(this, runs.maxKey()); // Its row may never have been in memory.
    }
    old.heads.forEach((key, head) -> {
      long newHead = old.chains.copy(head, keep, fresh.chains);
      if (newHead != 0) {
        fresh.heads.put(key, newHead);
      }
    });
    state = fresh;
  }

  @Override
  public long entries() {
    return state.heads.size() + state.chains.size() + state.runs.entries();
  }

  @Override
  public long memoryBytes() {
    return state.heads.memoryBytes() + state.chains.memoryBytes() + state.runs.memoryBytes();
  }

  @Override
  public long growthBytes(long rows) {
    return state.heads.growthBytes(rows);
  }

  @Override
  public KeyRuns runs() {
    return state.runs;
  }

  @Override
  public boolean keepsBytes() {
    return false;
  }
}
