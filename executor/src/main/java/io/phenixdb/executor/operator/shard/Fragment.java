package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A compiled plan fragment. Thread-safe. */
final class Fragment {
  private final CompiledPlan compiled;
  private final List<PhysicalPlan> operators;
  private volatile @Nullable Encoded encoded;

  private record Encoded(Catalog catalog, byte[] bytes) {}

  Fragment(CompiledPlan compiled) {
    this.compiled = compiled;
    this.operators = Footprint.operators(compiled.plan());
  }

  /** Its operators, in an order that is the same on every node. */
  List<PhysicalPlan> operators() {
    return operators;
  }

  /** The plan as bytes, which are kept as long as the catalog stays. */
  @SuppressWarnings("ReferenceEquality")
  byte[] encode(Catalog catalog) {
    Encoded known = encoded;
    if (known == null || known.catalog() != catalog) {
      known =
          new Encoded(
              catalog, FragmentCodecs.ALL.encode(PhysicalPlan.class, compiled.plan(), catalog));
      encoded = known;
    }
    return known.bytes();
  }

  /** Starts a run, whose batches have {@link CountReports} between them. */
  BatchCursor open(RunOptions options, ExecutionContext context) {
    Operator root = compiled.root();
    for (RunOptions.Narrowing narrowing : options.narrowings()) {
      root = root.within(narrowing.column(), narrowing.filter());
    }
    ScanStatistics reads = new ScanStatistics();
    context.countReadsIn(reads);
    BatchCursor rows = options.readsAhead() ? Gather.open(root, context) : root.open(context);
    return new CountReports(rows, operators, reads, context);
  }
}
