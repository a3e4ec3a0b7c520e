package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.Dictionaries;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.executor.value.hash.KeyRange;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The right side of a hash join in memory: its rows, and for each key its rows in their order.
 * Read-only once built.
 *
 * @param rows all rows, dense
 * @param index the keys
 * @param byKey positions of rows, those of a key behind one another
 * @param ends for a key's number + 1, where its part of {@code byKey} ends and the next begins
 * @param unique whether every row has a key of its own, whose number is the row's: then the arrays
 *     are empty
 * @param ranges for each key column the range of its values; null where it has none
 * @param candidates of a join without keys; null if all pairs are compared
 */
record BuildSide(
    Batch rows,
    KeyIndex index,
    int[] byKey,
    int[] ends,
    boolean unique,
    List<@Nullable KeyRange> ranges,
    @Nullable CandidateIndex candidates) {
  private static final long MAX_SHARED_BYTES = 8 << 20;

  /** Makes the hash table over rows; the buffer then counts what it holds. */
  static BuildSide of(
      HashJoinOperator join, List<Batch> batches, ExecutionContext context, Buffer buffer) {
    Batch rows = Dictionaries.concat(batches, join.rightTypes());
    BuildSide side = of(rows, join.rightKeys(), join.nullSafe(), context, buffer);
    CandidateIndex.Factory search = join.search();
    return search == null || rows.size() < 2 ? side : side.searched(search, context, buffer);
  }

  /**
   * This side for a long probe side: joined rows refer to its texts instead of copying them. Rows
   * that other operators keep may hold the texts longer than the join does, so only small columns
   * are shared.
   */
  BuildSide withSharedTexts() {
    ColumnVector[] columns = new ColumnVector[rows.width()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] =
          rows.column(i) instanceof BytesColumn texts
                  && texts.type().isText()
                  && texts.size() > 0
                  && Columns.sizeBytes(Objects.requireNonNullElse(texts.dictionary(), texts))
                      <= MAX_SHARED_BYTES
              ? texts.pinned()
              : rows.column(i);
    }
    return new BuildSide(
        Batch.of(rows.size(), columns), index, byKey, ends, unique, ranges, candidates);
  }

  /** This side with an index of candidates, if that can be built and fits in the buffer. */
  private BuildSide searched(
      CandidateIndex.Factory search, ExecutionContext context, Buffer buffer) {
    CandidateIndex built;
    try {
      built = search.build(rows, context);
    } catch (DatabaseException e) {
      return this; // Another part of the condition may exclude the row that failed.
    }
    return buffer.tryResize(buffer.sizeBytes() + built.sizeBytes())
        ? new BuildSide(rows, index, byKey, ends, unique, ranges, built)
        : this;
  }

  /** The candidates for the rows of a left batch; null if all rows of their keys are. */
  CandidateIndex.@Nullable Candidates search(Batch left, ExecutionContext context) {
    try {
      return candidates == null ? null : candidates.search(left, context);
    } catch (DatabaseException e) {
      return null; // Another part of the condition may exclude the row that failed.
    }
  }

  /** The same for rows in one batch. */
  static BuildSide of(
      Batch rows,
      List<Evaluator> rightKeys,
      List<Boolean> nullSafe,
      ExecutionContext context,
      Buffer buffer) {
    BuildSide side = hashed(rows, rightKeys, nullSafe, context);
    buffer.resize(Columns.sizeBytes(rows) + side.tableBytes());
    return side;
  }

  /** The hash table over rows; the caller counts its memory. */
  static BuildSide hashed(
      Batch rows, List<Evaluator> rightKeys, List<Boolean> nullSafe, ExecutionContext context) {
    ColumnVector[] keys = keys(rightKeys, rows, context);
    KeyIndex index =
        KeyIndex.forKeys(rightKeys.stream().map(Evaluator::type).toList(), nullSafe, keys);
    List<@Nullable KeyRange> ranges = new ArrayList<>(keys.length);
    for (ColumnVector key : keys) {
      ranges.add(key instanceof LongColumn longs ? KeyRange.of(longs) : null);
    }
    int size = rows.size();
    int[] ids = new int[size];
    index.assign(keys, size, ids, true);
    if (index.size() == size) {
      return new BuildSide(rows, index, new int[0], new int[0], true, ranges, null);
    }
    int[] ends = new int[index.size() + 2];
    for (int id : ids) {
      ends[id + 2] += id >= 0 ? 1 : 0;
    }
    for (int i = 2; i < ends.length; i++) {
      ends[i] += ends[i - 1];
    }
    int[] byKey = new int[size];
    for (int row = 0; row < size; row++) {
      if (ids[row] >= 0) {
        byKey[ends[ids[row] + 1]++] = row;
      }
    }
    return new BuildSide(rows, index, byKey, ends, false, ranges, null);
  }

  /** Bytes held beside the rows. */
  long tableBytes() {
    return index.sizeBytes() + 4L * (byKey.length + ends.length);
  }

  /** The place of the first row of a key's number, to be given to {@link #row}. */
  int firstPlace(int id) {
    return id < 0 ? 0 : unique ? id : ends[id];
  }

  /** The place behind the last row of a key's number; that of the first when there are no rows. */
  int endPlace(int id) {
    return id < 0 ? 0 : unique ? id + 1 : ends[id + 1];
  }

  /** The row at a place. */
  int row(int place) {
    return unique ? place : byKey[place];
  }

  static ColumnVector[] keys(List<Evaluator> evaluators, Batch rows, ExecutionContext context) {
    ColumnVector[] keys = new ColumnVector[evaluators.size()];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = evaluators.get(i).evaluate(rows, context);
    }
    return keys;
  }
}
