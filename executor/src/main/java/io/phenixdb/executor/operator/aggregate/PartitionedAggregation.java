package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.SampledMorsels;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.hash.RowPartitioner;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregation by several threads, each for the groups of some hash partitions. Nothing is merged,
 * so it suits many groups and aggregates whose partial results are large or cannot be merged. A
 * group sees its rows in their order, and the groups come out in the order of their first rows, as
 * with one thread.
 *
 * <p>Steps: (1) collect a wave of batches; (2) in parallel, partition the rows of each batch; (3)
 * in parallel, add the wave to each partition's groups; (4) after the last wave, interleave the
 * groups.
 */
final class PartitionedAggregation {
  private static final int WAVE_ROWS = 1 << 18;

  /** So many groups are shared evenly enough among the partitions. */
  private static final double SOME_GROUPS = 32;

  /**
   * With this many groups, merging the hash tables of the threads takes longer than partitioning.
   */
  private static final double MANY_GROUPS = 500_000;

  private static final double MANY_TEXTS = 50_000;

  private static final int SAMPLE_ROWS = 16_384;

  /** With many groups, at least this share of the sampled rows begins one. */
  private static final double MOSTLY_NEW = 0.8;

  private final AggregateOperator operator;
  private final ExecutionContext context;
  private final Partition[] partitions = new Partition[RowPartitioner.PARTITIONS];
  private final List<Batch> wave = new ArrayList<>();

  /** The input columns whose hash chooses the partition. */
  private final List<Integer> hashed;

  private long rowsBeforeWave;

  PartitionedAggregation(AggregateOperator operator, ExecutionContext context) {
    this.operator = operator;
    this.context = context;
    List<Integer> keys =
        operator.groupingSets().getFirst().stream().map(operator.groupBy()::get).toList();
    List<Integer> numbers =
        keys.stream()
            .filter(key -> operator.inputTypes().get(key).layout() == Layout.LONG)
            .toList();
    // Several numbers spread the groups well enough, and cost less to hash than texts.
    this.hashed = numbers.size() > 1 ? numbers : keys;
    Arrays.setAll(partitions, i -> new Partition(operator.newSets(context).all().getFirst()));
  }

  /** The rows of a batch that belong to one partition, and their positions in the batch. */
  private record Piece(Batch rows, int[] positions) {}

  /** Some groups, and for each the number of its first row among all rows of the input. */
  private static final class Partition {
    final GroupingSet groups;
    final ColumnBuilder firstRows = new ColumnBuilder(DataType.BIGINT);

    Partition(GroupingSet groups) {
      this.groups = groups;
    }

    void add(Piece piece, long rowsBefore) {
      int[] positions = piece.positions();
      groups.add(piece.rows());
      int[] ofRows = groups.lastGroups();
      for (int i = 0; i < positions.length && firstRows.size() < groups.groupCount(); i++) {
        if (ofRows[i] == firstRows.size()) {
          firstRows.appendLong(rowsBefore + positions[i]);
        }
      }
    }
  }

  /** Whether it may be quicker than {@link ParallelAggregation}, going by the plan. */
  static boolean isCandidate(AggregateOperator operator, ExecutionContext context) {
    if (operator.groupingSets().size() != 1 || operator.groupingSets().getFirst().isEmpty()) {
      return false;
    }
    // A table with one number as its key is merged quickly, and one with a text is not.
    boolean many =
        operator.groupBy().size() > 1
            ? operator.expectedGroups() >= MANY_GROUPS
            : operator.expectedGroups() >= MANY_TEXTS
                && operator.inputTypes().get(operator.groupBy().getFirst()).isText();
    return many || (operator.expectedGroups() >= SOME_GROUPS && mergesBadly(operator, context));
  }

  private static boolean mergesBadly(AggregateOperator operator, ExecutionContext context) {
    return operator.hasDistinctCall() || !operator.newSets(context).merges();
  }

  /**
   * Whether the first rows confirm it: estimates of groups by several columns are often far off.
   */
  boolean suits(SampledMorsels input) {
    if (mergesBadly(operator, context)) {
      return true;
    }
    GroupingSet groups =
        new GroupingSet(
            operator.groupBy(),
            operator.groupingSets().getFirst(),
            List.of(),
            operator.inputTypes(),
            context);
    long rows = 0;
    for (Batch batch : input.sample(SAMPLE_ROWS, context.workMemoryBytes() / 8)) {
      groups.add(batch);
      rows += batch.size();
    }
    return groups.groupCount() > MOSTLY_NEW * rows;
  }

  /** One row for each group, or null if the groups do not fit the work memory. Closes the input. */
  @Nullable Batch run(Morsels input) {
    try (BatchCursor rows = Gather.of(input, context);
        Buffer buffer = new Buffer(context.memory(), context.workMemoryBytes() / 2)) {
      long groupBytes = 0;
      long waveBytes = 0;
      int waveRows = 0;
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        wave.add(Columns.dense(batch));
        waveRows += batch.size();
        // The rows, their copies in the partitions, and the groups that they may add.
        waveBytes += 3 * Columns.sizeBytes(wave.getLast());
        if (!buffer.tryResize(groupBytes + waveBytes) || waveRows >= WAVE_ROWS) {
          groupBytes = addWave();
          if (!buffer.tryResize(groupBytes)) {
            return null;
          }
          waveBytes = 0;
          waveRows = 0;
        }
      }
      return buffer.tryResize(addWave()) ? interleaved() : null;
    }
  }

  /** Returns the bytes that all groups hold afterwards. */
  private long addWave() {
    Piece[][] pieces = new Piece[wave.size()][];
    context.inParallel(wave.size(), i -> pieces[i] = partition(wave.get(i)));
    context.inParallel(
        partitions.length,
        partition -> {
          long rowsBefore = rowsBeforeWave;
          for (int i = 0; i < pieces.length; rowsBefore += wave.get(i++).size()) {
            context.checkCancelled();
            if (pieces[i][partition].rows().size() > 0) {
              partitions[partition].add(pieces[i][partition], rowsBefore);
            }
          }
        });
    rowsBeforeWave += wave.stream().mapToLong(Batch::size).sum();
    wave.clear();
    return Arrays.stream(partitions)
        .mapToLong(each -> each.groups.sizeBytes() + (long) Long.BYTES * each.firstRows.size())
        .sum();
  }

  /** Copies the rows of each partition while the batch is in the processor's cache. */
  private Piece[] partition(Batch batch) {
    ColumnVector[] keys = hashed.stream().map(batch::column).toArray(ColumnVector[]::new);
    return Arrays.stream(new RowPartitioner(0).partition(keys, batch.size()))
        .map(rows -> new Piece(Columns.dense(batch.select(rows, rows.length)), rows))
        .toArray(Piece[]::new);
  }

  private Batch interleaved() {
    Batch[] results = new Batch[partitions.length];
    context.inParallel(
        results.length, i -> results[i] = partitions[i].groups.finish(operator, context));
    List<DataType> types =
        IntStream.range(0, results[0].width()).mapToObj(i -> results[0].column(i).type()).toList();
    Batch groups = Columns.concat(List.of(results), types);
    ColumnVector firstRows =
        Columns.concat(
            DataType.BIGINT,
            Arrays.stream(partitions)
                .map(each -> each.firstRows.build())
                .toArray(ColumnVector[]::new),
            groups.size());
    RowComparator ascending =
        new RowComparator(List.of(new SortKey(0, false, false)), List.of(DataType.BIGINT));
    return groups.select(
        RowSorter.sort(Batch.of(groups.size(), firstRows), ascending, context), groups.size());
  }
}
