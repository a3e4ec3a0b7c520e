package io.phenixdb.executor.operator.changes;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** CHANGES: what commits have done to tables, oldest first; it may wait for the first of them. */
public final class ChangesOperator implements Operator {
  private static final long MICROS_PER_MILLI = 1_000;

  /** How soon a statement that waits notices that it is cancelled. */
  private static final long LONGEST_SLEEP_NANOS = 50_000_000;

  private final PhysicalPlan.Changes plan;
  private final Map<Long, TableDefinition> tables;
  private final List<Evaluator> arguments;

  /** An operator with the evaluators of its plan's arguments. */
  public ChangesOperator(PhysicalPlan.Changes plan, List<Evaluator> arguments) {
    this.plan = plan;
    this.tables =
        Stream.concat(Stream.of(plan.table()), plan.others().stream())
            .collect(Collectors.toMap(TableDefinition::id, table -> table));
    this.arguments = List.copyOf(arguments);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    ChangeRows rows = new ChangeRows(plan, context);
    if (arguments.get(0).value(context) instanceof Long since
        && arguments.get(1).value(context) instanceof Long after
        && arguments.get(2).value(context) instanceof Long waitMicros
        && arguments.get(3).value(context) instanceof Long enough) {
      if (enough < 1) {
        throw Errors.invalidArgument("MAX_ROWS of CHANGES must be at least 1, not " + enough);
      }
      // Rounded up: a commit before the moment must not be among them.
      long sinceMillis =
          Math.max(0, Math.ceilDiv(DateTimes.toUtc(since, context.zone()), MICROS_PER_MILLI));
      FeedRequest request =
          new FeedRequest(
              tables.keySet(),
              sinceMillis,
              after,
              plan.ofConsumer(),
              () -> {
                context.checkCancelled();
                return rows.count() >= enough;
              });
      read(request, TimeUnit.MICROSECONDS.toNanos(waitMicros), rows, context);
    }
    return rows.finish();
  }

  private void read(
      FeedRequest request, long waitNanos, ChangeRows rows, ExecutionContext context) {
    EventJournal journal = context.systemTables().journal();
    long start = System.nanoTime();
    long left;
    do {
      long seen = journal.lastChange(plan.table().id());
      long seenOfOthers = waitNanos <= 0 ? 0 : lastChangeOfOthers(journal);
      journal.changes(
          request,
          (commit, timestamp, changes) ->
              rows.add(requireNonNull(tables.get(changes.tableId())), commit, timestamp, changes));
      left = rows.count() > 0 ? 0 : waitNanos - (System.nanoTime() - start);
      while (left > 0
          && lastChangeOfOthers(journal) == seenOfOthers
          && !awaitChange(journal, seen, Math.min(left, LONGEST_SLEEP_NANOS))) {
        context.checkCancelled();
        left = waitNanos - (System.nanoTime() - start);
      }
    } while (left > 0);
  }

  private boolean awaitChange(EventJournal journal, long seen, long nanos) {
    try (Waiting _ = Waiting.begin()) {
      return journal.awaitChange(plan.table().id(), seen, nanos);
    }
  }

  /** A number that changes with each commit to one of them. */
  private long lastChangeOfOthers(EventJournal journal) {
    return plan.others().stream().mapToLong(table -> journal.lastChange(table.id())).sum();
  }
}
