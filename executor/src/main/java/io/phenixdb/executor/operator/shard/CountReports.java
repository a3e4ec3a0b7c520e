package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a fragment, with reports of what it has counted so far between them. Batches are all
 * that comes back from another node, so a report is a batch with one column more than the rows.
 *
 * <p>The reader may stop at any batch. A profiled run therefore begins with a report, and sends one
 * before each batch. Any other sends only its reads, before the batches 1, 2, 4 and so on. Both end
 * with a report. Confined to one thread at a time.
 */
final class CountReports implements BatchCursor {
  private final BatchCursor rows;
  private final List<PhysicalPlan> operators;
  private final ScanStatistics reads;
  private final ExecutionContext context;
  private @Nullable Batch waiting;
  private long batches;
  private boolean begun;
  private boolean ended;

  /**
   * Owns the rows.
   *
   * @param operators of the fragment, its root first
   * @param reads where the context counts if it has no profile
   */
  CountReports(
      BatchCursor rows,
      List<PhysicalPlan> operators,
      ScanStatistics reads,
      ExecutionContext context) {
    this.rows = rows;
    this.operators = operators;
    this.reads = reads;
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    boolean profiled = context.profile() != null;
    Batch batch = waiting;
    waiting = null;
    if (batch != null || ended) {
      return batch;
    } else if (profiled && !begun) {
      begun = true;
      return report();
    }
    batch = rows.next();
    if (batch == null) {
      close();
      return report();
    }
    assert batch.width() == width(operators) : "a batch of " + batch.width() + " columns";
    if (Long.bitCount(++batches) > 1 && !profiled) {
      return batch;
    }
    waiting = batch;
    return report();
  }

  @Override
  public void close() {
    if (!ended) {
      ended = true;
      rows.close();
    }
  }

  private static int width(List<PhysicalPlan> operators) {
    return operators.getFirst().columns().size();
  }

  /** Whether a batch of a fragment with some operators is a report. */
  static boolean isReport(Batch batch, List<PhysicalPlan> operators) {
    return batch.width() > width(operators);
  }

  private Batch report() {
    LongStream.Builder out = LongStream.builder();
    if (context.profile() instanceof QueryProfile profile) {
      for (PhysicalPlan operator : operators) {
        OperatorProfile counts = profile.find(operator);
        out.add(counts == null ? 0 : 1);
        if (counts != null) {
          counts.writeCounts(out);
          write(counts.scan(), out);
        }
      }
    } else {
      write(reads, out);
    }
    long[] numbers = out.build().toArray();
    ColumnVector[] columns = new ColumnVector[width(operators) + 1];
    Arrays.fill(columns, new LongColumn(DataType.BIGINT, numbers, null, numbers.length));
    return Batch.of(numbers.length, columns);
  }

  /** Adds the last report of a run to the counts of the coordinator. */
  static void add(Batch report, List<PhysicalPlan> operators, ExecutionContext coordinator) {
    PrimitiveIterator.OfLong in =
        Arrays.stream(((LongColumn) report.column(0)).values(), 0, report.size()).iterator();
    if (!(coordinator.profile() instanceof QueryProfile profile)) {
      read(in, coordinator.statistics(operators.getFirst()));
      return;
    }
    for (PhysicalPlan operator : operators) {
      if (in.nextLong() != 0) {
        profile.of(operator).addCounts(in);
        read(in, profile.of(operator).scan());
      }
    }
  }

  static void write(ScanStatistics scan, LongConsumer out) {
    out.accept(scan.perTier().size());
    scan.perTier()
        .forEach((tier, counts) -> {
          out.accept(Arrays.asList(Tier.values()).indexOf(tier));
          Arrays.stream(counts).forEach(out);
        });
    RemoteUse remote = scan.remote();
    LongStream.of(remote.requests(), remote.bytes(), remote.nanos()).forEach(out);
  }

  static void read(PrimitiveIterator.OfLong in, ScanStatistics scan) {
    for (long tiers = in.nextLong(); tiers > 0; tiers--) {
      Tier tier = Tier.values()[(int) in.nextLong()];
      scan.add(tier, in.nextLong(), in.nextLong(), in.nextLong(), in.nextLong());
    }
    scan.add(new RemoteUse(in.nextLong(), in.nextLong(), in.nextLong()));
  }
}
