package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.BoundedBatches;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.index.GroupRanges;
import io.phenixdb.executor.operator.scan.TierFilter;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Looks up rows of a table for each input row, a batch of keys at a time; keeps input order. */
public final class KeyLookupJoinOperator implements Operator {
  private final PhysicalPlan.KeyLookupJoin plan;
  private final Operator input;
  private final List<Evaluator> keyValues;
  private final @Nullable GroupRanges range;
  private final @Nullable Evaluator condition;
  private final int[] columns;

  /** A join; key values read the input, the condition input columns then table columns. */
  public KeyLookupJoinOperator(
      PhysicalPlan.KeyLookupJoin plan,
      Operator input,
      List<Evaluator> keyValues,
      @Nullable GroupRanges range,
      @Nullable Evaluator condition) {
    this.range = range;
    this.plan = plan;
    this.input = input;
    this.keyValues = List.copyOf(keyValues);
    this.condition = condition;
    this.columns = plan.tableColumns().stream().mapToInt(Integer::intValue).toArray();
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new LookupCursor(input.open(context), context.transaction().read(plan.table()), context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return input.splits(context) && context.transaction().readElsewhere(plan.table()) != null;
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels rows = splits(context) ? input.split(context, most) : null;
    return rows == null ? null : Morsels.through(rows, this::lookups);
  }

  private BatchCursor lookups(BatchCursor cursor, ExecutionContext context) {
    TableReader reader = context.transaction().readElsewhere(plan.table());
    return new LookupCursor(cursor, Objects.requireNonNull(reader), context);
  }

  private final class LookupCursor implements BatchCursor {
    private final BatchCursor cursor;
    private final ExecutionContext context;
    private final TableReader reader;
    private final FetchJoin fetch;
    private BatchCursor joined = Cursors.empty();
    private @Nullable Batch batch;
    private ColumnVector[] keys = {};
    private int row;
    private @Nullable List<KeyRange> ofNextColumn;

    LookupCursor(BatchCursor cursor, TableReader reader, ExecutionContext context) {
      this.cursor = cursor;
      this.context = context;
      this.reader = reader;
      reader.expect(columns);
      this.fetch =
          new FetchJoin(plan.kind(), reader, columns, condition, context.statistics(plan), context);
    }

    @Override
    public @Nullable Batch next() {
      while (true) {
        if (joined.next() instanceof Batch rows) {
          return rows;
        }
        Batch current = batch;
        if (current == null || row >= current.size()) {
          current = cursor.next();
          if (current == null) {
            return null;
          }
          batch = current;
          row = 0;
          keys = BuildSide.keys(keyValues, current, context);
        }
        context.checkCancelled();
        LookupIndex index = plan.index();
        // Only an index repeats the left rows.
        joined = index == null ? byKey(current) : new BoundedBatches(byIndex(index, current));
      }
    }

    private BatchCursor byKey(Batch current) {
      int size = current.size();
      row = size;
      long[] rowIds = new long[size];
      reader.lookup(plan.key(), Batch.of(size, keys), rowIds);
      int[] lefts = new int[size];
      int count = 0;
      boolean allTiers = TierFilter.all(plan.tiers());
      for (int i = 0; i < size; i++) {
        if (rowIds[i] != TableReader.NO_ROW
            && (allTiers || plan.tiers().contains(reader.tier(rowIds[i])))) {
          lefts[count] = i;
          rowIds[count++] = rowIds[i];
        }
      }
      return fetch.join(current, lefts, rowIds, count);
    }

    /** Takes input rows until there are enough candidates for a batch. */
    private BatchCursor byIndex(LookupIndex index, Batch current) {
      int from = row;
      int[] lefts = new int[64];
      long[] rowIds = new long[64];
      int count = 0;
      Batch keyRows = Batch.of(current.size(), keys);
      for (long[] found : lookupMany(index, keyRows, from)) {
        int needed = count + found.length;
        if (needed > rowIds.length) {
          rowIds = Arrays.copyOf(rowIds, Math.max(needed, rowIds.length * 2));
          lefts = Arrays.copyOf(lefts, rowIds.length);
        }
        System.arraycopy(found, 0, rowIds, count, found.length);
        int kept =
            TierFilter.all(plan.tiers()) ? found.length : keepTiers(rowIds, count, found.length);
        Arrays.fill(lefts, count, count + kept, row - from);
        count += kept;
        row++;
      }
      Batch slice =
          from == 0 && row == current.size()
              ? current
              : LimitOperator.range(current, from, row - from);
      return fetch.join(slice, lefts, rowIds, count);
    }

    private List<long[]> lookupMany(LookupIndex index, Batch keyRows, int from) {
      if (range == null) {
        return reader.lookupMany(index, keyRows, from);
      }
      if (ofNextColumn == null) {
        ofNextColumn = range.ofNextColumn(context);
      }
      return range.lookupMany(reader, ofNextColumn, keyRows, from);
    }

    private int keepTiers(long[] rowIds, int start, int length) {
      int kept = start;
      for (int i = start; i < start + length; i++) {
        if (plan.tiers().contains(reader.tier(rowIds[i]))) {
          rowIds[kept++] = rowIds[i];
        }
      }
      return kept - start;
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
