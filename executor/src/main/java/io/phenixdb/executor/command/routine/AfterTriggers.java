package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers.Change;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queue of AFTER triggers of one statement. They fire in the order in which the rows were
 * changed, whatever the table and the event. The rows are kept in a temporary file if need be.
 * Confined to the statement's thread.
 */
final class AfterTriggers implements AutoCloseable {
  private final EnabledTriggers triggers;
  private final RoutineHost host;
  private final Deque<Step> steps = new ArrayDeque<>();

  /** By table, the rows of the queued steps in their order. */
  private final Map<Long, Versions> queued = new HashMap<>();

  private final Map<Relation, Versions> transitions = new HashMap<>();

  /** The one step of each relation that fires its statement triggers. */
  private final Map<Relation, Step> lastEnds = new HashMap<>();

  /** A table, partition or view that the statement names, with one kind of change. */
  record Relation(long id, Event event) {
    static Relation of(Change named) {
      return new Relation(
          named.partitionId() == 0 ? named.table().id() : named.partitionId(), named.event());
    }
  }

  private enum Kind {
    ROWS,
    /** An UPDATE has moved the rows, which fire the triggers for DELETE and INSERT. */
    MOVED_ROWS,
    STATEMENT
  }

  /** Consecutive firings of one kind. */
  private static final class Step {
    final Kind kind;
    final Change change;

    /** Where the step's writes begin in the transaction. */
    final int position;

    long rows;

    Step(Kind kind, Change change, int position) {
      this.kind = kind;
      this.change = change;
      this.position = position;
    }
  }

  /** Old and new rows. */
  private record Versions(Rows old, Rows now) {
    void add(@Nullable Batch oldRows, @Nullable Batch newRows, int[] columns) {
      if (oldRows != null) {
        old.add(oldRows.project(columns));
      }
      if (newRows != null) {
        now.add(newRows.project(columns));
      }
    }

    void close() {
      old.close();
      now.close();
    }
  }

  AfterTriggers(EnabledTriggers triggers, RoutineHost host) {
    this.triggers = triggers;
    this.host = host;
  }

  private boolean hasTransitions(Change named) {
    return triggers.of(named.table()).stream()
        .anyMatch(each ->
            each.events().contains(named.event())
                && (each.traits().oldTable() != null || each.traits().newTable() != null));
  }

  /**
   * Queues changed rows.
   *
   * @param old null for an INSERT
   * @param rows null for a DELETE
   */
  void add(Change change, @Nullable Batch old, @Nullable Batch rows) {
    addTransitions(change, old, rows);
    if (!triggers.forRows(change, false).isEmpty()) {
      queue(Kind.ROWS, change, old, rows);
    }
  }

  /**
   * Queues a row that an UPDATE moves to another partition.
   *
   * @param row null if a trigger has kept it out of there
   */
  void addMoved(Change update, Batch old, @Nullable Batch row) {
    if (row == null) {
      queue(Kind.ROWS, update.as(Event.DELETE), old, null);
    } else {
      addTransitions(update, old, row);
      queue(Kind.MOVED_ROWS, update, old, row);
    }
  }

  private void queue(Kind kind, Change change, @Nullable Batch old, @Nullable Batch rows) {
    List<ColumnDefinition> columns = change.table().columns();
    queued
        .computeIfAbsent(
            change.table().id(),
            _ ->
                versions(
                    new DeclaredType.Row(
                        columns.stream()
                            .map(each -> new DeclaredType.Field(each.name(), each.type()))
                            .toList())))
        .add(old, rows, IntStream.range(0, columns.size()).toArray());
    Step last = steps.peekLast();
    if (last == null
        || last.kind != kind
        || !last.change.equals(change)
        || triggers.releasesKeys(change)) {
      last = addStep(kind, change);
    }
    last.rows += (rows == null ? requireNonNull(old) : rows).size();
  }

  private Step addStep(Kind kind, Change change) {
    steps.add(new Step(kind, change, host.transaction().position()));
    return steps.getLast();
  }

  private void addTransitions(Change change, @Nullable Batch old, @Nullable Batch rows) {
    Change named = triggers.named(change);
    if (hasTransitions(named)) {
      int[] columns =
          Arrays.stream(TriggerVariables.ordinals(named.table()))
              .map(i -> change.table().columnOrdinal(named.table().columns().get(i).name()))
              .toArray();
      transitionsOf(named).add(old, rows, columns);
    }
  }

  private Versions transitionsOf(Change named) {
    return transitions.computeIfAbsent(
        Relation.of(named), _ -> versions(DeclaredType.Row.of(named.table())));
  }

  private Versions versions(DeclaredType.Row type) {
    ExecutionContext context = host.execution(new @Nullable Object[0]);
    return new Versions(new Rows(type, context), new Rows(type, context));
  }

  /** Gives the next writes a place in the queue, even if they fire no trigger. */
  void addPlace(Change change) {
    var _ = addStep(Kind.ROWS, change);
  }

  /** Queues the triggers for the statement, in place of those that were queued for its relation. */
  void addEnd(Change change) {
    Change named = triggers.named(change);
    if (!triggers.forStatement(named, false).isEmpty()) {
      lastEnds.put(Relation.of(named), addStep(Kind.STATEMENT, named));
    }
  }

  /**
   * Fires the queued triggers, and those that are queued meanwhile.
   *
   * @param before is told before each step where its writes end
   */
  void fire(IntConsumer before) {
    for (Step step = steps.poll(); step != null; step = steps.poll()) {
      before.accept(steps.isEmpty() ? host.transaction().position() : steps.getFirst().position);
      Change change = step.change;
      if (step.kind == Kind.STATEMENT && lastEnds.remove(Relation.of(change), step)) {
        fire(triggers.forStatement(change, false), change, null, null);
        // Rows that a later referential action changes get transition tables of their own.
        Stream.ofNullable(transitions.remove(Relation.of(change))).forEach(Versions::close);
      }
      for (long i = 0; i < step.rows; i++) {
        fireNextRow(step);
      }
    }
  }

  private void fireNextRow(Step step) {
    Change change = step.change;
    Versions rows = requireNonNull(queued.get(change.table().id()));
    Row old = change.event() == Event.INSERT ? null : rows.old().next();
    Row now = change.event() == Event.DELETE ? null : rows.now().next();
    if (step.kind == Kind.MOVED_ROWS) {
      fireRow(change.as(Event.DELETE), old, null);
      fireRow(change.as(Event.INSERT), null, now);
    } else {
      fireRow(change, old, now);
    }
  }

  private void fireRow(Change change, @Nullable Row old, @Nullable Row now) {
    fire(triggers.forRows(change, false), change, old, now);
  }

  private void fire(
      List<TriggerDefinition> all, Change change, @Nullable Row old, @Nullable Row now) {
    for (TriggerDefinition trigger : all) {
      Map<String, Rows> tables = new HashMap<>();
      if (trigger.traits().oldTable() instanceof String name) {
        tables.put(name, transitionsOf(change).old());
      }
      if (trigger.traits().newTable() instanceof String name) {
        tables.put(name, transitionsOf(change).now());
      }
      triggers.fire(
          new TriggerCall(
              trigger,
              change.table(),
              change.event(),
              old == null ? null : old.values(),
              now == null ? null : now.values()),
          tables);
    }
  }

  @Override
  public void close() {
    queued.values().forEach(Versions::close);
    transitions.values().forEach(Versions::close);
  }
}
