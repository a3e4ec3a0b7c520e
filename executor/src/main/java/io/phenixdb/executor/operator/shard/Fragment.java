package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A compiled plan fragment. Thread-safe. */
final class Fragment {

  private final BiFunction<RunOptions, ExecutionContext, BatchCursor> run;
  private final List<PhysicalPlan> operators;
  private final List<String> settings;
  private final List<PhysicalPlan.WorkingTable> broadcasts;
  private volatile @Nullable Encoded encoded;

  private record Encoded(Catalog catalog, byte[] bytes) {}

  Fragment(CompiledPlan compiled) {
    this.operators = Footprint.operators(compiled.plan());
    this.settings = SessionFacts.settingsOf(compiled.plan());
    this.broadcasts =
        operators.stream()
            .filter(PhysicalPlan.WorkingTable.class::isInstance)
            .map(PhysicalPlan.WorkingTable.class::cast)
            .toList();
    this.run = (options, context) -> query(compiled, options, context);
  }

  Fragment(CompiledModification compiled) {
    this.operators = Footprint.operators(compiled.plan());
    this.settings = SessionFacts.settingsOf(compiled.plan());
    this.broadcasts = List.of();
    this.run =
        (_, context) -> Cursors.of(ModificationOutput.of(compiled, context, countReads(context)));
  }

  /** The session's settings that it may read. */
  List<String> settings() {
    return settings;
  }

  /** The tables whose rows it needs from the coordinator. */
  List<PhysicalPlan.WorkingTable> broadcasts() {
    return broadcasts;
  }

  /** Its operators, in an order that is the same on every node. */
  List<PhysicalPlan> operators() {
    return operators;
  }

  /** As {@link io.phenixdb.storage.engine.ShardTask#writesOneRow}. */
  boolean writesOneRow() {
    return operators.getFirst() instanceof ModifyPlan.OfTable change && isOneRow(change.input());
  }

  /** Its vector or text search, if it has one. */
  Optional<PhysicalPlan.FilteredSearch> search() {
    return operators.stream()
        .filter(PhysicalPlan.FilteredSearch.class::isInstance)
        .map(PhysicalPlan.FilteredSearch.class::cast)
        .findFirst();
  }

  private static boolean isOneRow(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> isOneRow(project.input());
      case PhysicalPlan.Filter filter -> isOneRow(filter.input());
      case PhysicalPlan.KeyLookup lookup -> lookup.index() == null;
      case PhysicalPlan.Values values -> values.rows().size() == 1;
      default -> false;
    };
  }

  /** The plan as bytes, which are kept as long as the catalog stays. */
  @SuppressWarnings("ReferenceEquality")
  byte[] encode(Catalog catalog) {
    Encoded known = encoded;
    if (known == null || known.catalog() != catalog) {
      known =
          new Encoded(
              catalog,
              FragmentCodecs.ALL.encode(PhysicalPlan.class, operators.getFirst(), catalog));
      encoded = known;
    }
    return known.bytes();
  }

  /**
   * Starts a run. A query has {@link CountReports} between its batches, and a modification returns
   * {@link ModificationOutput}.
   */
  BatchCursor open(RunOptions options, ExecutionContext context) {
    return run.apply(options, context);
  }

  private static ScanStatistics countReads(ExecutionContext context) {
    ScanStatistics reads = new ScanStatistics();
    context.countReadsIn(reads);
    return reads;
  }

  private BatchCursor query(CompiledPlan compiled, RunOptions options, ExecutionContext context) {
    Operator root = compiled.root();
    for (RunOptions.Narrowing narrowing : options.narrowings()) {
      root = root.within(narrowing.column(), narrowing.filter());
    }
    ScanStatistics reads = countReads(context);
    BatchCursor rows = options.readsAhead() ? Gather.open(root, context) : root.open(context);
    return new CountReports(rows, operators, reads, context);
  }
}
