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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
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

  private final Map<Relation, Round> rounds = new HashMap<>();
  private final List<Versions> opened = new ArrayList<>();

  /** The calls of the last step whose conditions wait until their rows are written. */
  private final List<TriggerCall> undecided = new ArrayList<>();

  /** The deferred calls that are not yet in the queue of the transaction. */
  private final List<Deferred> deferred = new ArrayList<>();

  private record Deferred(TriggerCall call, int written) {}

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

  /**
   * The changes of a relation that share their statement triggers and transition tables. Once a
   * trigger has read those tables, referential actions begin another round.
   */
  private static final class Round {
    boolean begun;
    @Nullable Versions transitions;

    /** The one step that fires the statement triggers. */
    @Nullable Step end;
  }

  /** Consecutive firings of one kind. */
  private static final class Step {
    final Kind kind;
    final Change change;
    final Round round;

    /** Where the step's writes begin in the transaction. */
    final int position;

    /** For each call that is due, the position of the transaction behind its row. */
    final IntStream.Builder written = IntStream.builder();

    /** Which of its calls are due, in their order. */
    final BitSet due = new BitSet(0);

    int queuedCalls;
    int firedCalls;
    long rows;

    Step(Kind kind, Change change, Round round, int position) {
      this.kind = kind;
      this.change = change;
      this.round = round;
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
    decide();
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
        || !last.round.equals(round(change))
        || triggers.releasesKeys(change)) {
      last = addStep(kind, change);
    }
    for (int i = 0; i < (rows == null ? requireNonNull(old) : rows).size(); i++, last.rows++) {
      undecided.addAll(
          calls(
              last,
              old == null ? null : Row.values(old, i),
              rows == null ? null : Row.values(rows, i)));
    }
  }

  /** Evaluates the conditions for the rows that were queued last, before anything else happens. */
  void decide() {
    if (undecided.isEmpty()) {
      return;
    }
    Step last = steps.getLast();
    int written = host.transaction().position();
    for (TriggerCall call : undecided) {
      boolean applies = triggers.applies(call);
      boolean waits = applies && call.isDeferred(host.transaction());
      last.due.set(last.queuedCalls++, applies && !waits);
      if (waits) {
        deferred.add(new Deferred(call, written));
      } else if (applies) {
        last.written.add(written);
      }
    }
    undecided.clear();
  }

  private List<TriggerCall> calls(
      Step step, @Nullable Object @Nullable [] old, @Nullable Object @Nullable [] now) {
    Change change = step.change;
    List<TriggerCall> calls = new ArrayList<>();
    for (Change part :
        step.kind == Kind.MOVED_ROWS
            ? List.of(change.as(Event.DELETE), change.as(Event.INSERT))
            : List.of(change)) {
      Event event = part.event();
      for (TriggerDefinition trigger :
          step.kind == Kind.STATEMENT
              ? triggers.forStatement(part, false)
              : triggers.forRows(part, false)) {
        calls.add(
            new TriggerCall(
                trigger,
                part.table(),
                event,
                event == Event.INSERT ? null : old,
                event == Event.DELETE ? null : now));
      }
    }
    return calls;
  }

  private Step addStep(Kind kind, Change change) {
    decide();
    steps.add(new Step(kind, change, round(change), host.transaction().position()));
    return steps.getLast();
  }

  private Round round(Change change) {
    return rounds.computeIfAbsent(Relation.of(change), _ -> new Round());
  }

  /** Whether a change is the first of its round, and so fires the BEFORE statement triggers. */
  boolean begins(Change named) {
    boolean first = !round(named).begun;
    round(named).begun = true;
    return first;
  }

  private void addTransitions(Change change, @Nullable Batch old, @Nullable Batch rows) {
    Change named = triggers.named(change);
    if (hasTransitions(named)) {
      Versions versions = transitions(round(named), named);
      versions.add(old, rows, TriggerVariables.ordinals(change.table(), versions.old().type()));
    }
  }

  private Versions transitions(Round round, Change named) {
    if (round.transitions == null) {
      round.transitions = versions(TriggerVariables.type(named.table(), named.partitionId()));
    }
    return round.transitions;
  }

  private Versions versions(DeclaredType.Row type) {
    ExecutionContext context = host.execution(new @Nullable Object[0]);
    opened.add(new Versions(new Rows(type, context), new Rows(type, context)));
    return opened.getLast();
  }

  /** Gives the next writes a place in the queue, even if they fire no trigger. */
  void addPlace(Change change) {
    var _ = addStep(Kind.ROWS, change);
  }

  /** Queues the triggers for the statement, in place of those that were queued for its relation. */
  void addEnd(Change change) {
    Change named = triggers.named(change);
    if (!triggers.forStatement(named, false).isEmpty()) {
      Step end = addStep(Kind.STATEMENT, named);
      end.round.end = end;
      undecided.addAll(calls(end, null, null));
    }
    // The INSERT of a MERGE stays last, although it does not reach the tables that inherit.
    if (!named.equals(change) && round(named.as(Event.INSERT)).end != null) {
      addEnd(named.as(Event.INSERT));
    }
  }

  /** Whether a trigger waits for a row of a table that has foreign keys. */
  boolean hasReferringRows() {
    return steps.stream()
        .anyMatch(step -> step.rows > 0 && !step.change.table().foreignKeys().isEmpty());
  }

  /**
   * Fires the queued triggers, and then those that were queued meanwhile. The deferred triggers of
   * each such group come before those that its other triggers set off.
   *
   * @param beforeStep is told before each step where its writes end
   * @param beforeCall is told before each trigger the position behind its row
   */
  void fire(IntConsumer beforeStep, IntConsumer beforeCall) {
    for (decide(); !steps.isEmpty(); decide()) {
      deferred.forEach(each -> host.defer(each.call(), each.written()));
      deferred.clear();
      for (int left = steps.size(); left > 0; left--) {
        Step step = steps.removeFirst();
        beforeStep.accept(
            steps.isEmpty() ? host.transaction().position() : steps.getFirst().position);
        decide();
        PrimitiveIterator.OfInt written = step.written.build().iterator();
        fire(step, () -> beforeCall.accept(written.nextInt()));
      }
    }
  }

  private void fire(Step step, Runnable beforeCall) {
    if (step.equals(step.round.end)) {
      fire(step, null, null, beforeCall);
    }
    for (long i = 0; i < step.rows; i++) {
      Versions rows = requireNonNull(queued.get(step.change.table().id()));
      Event event = step.change.event();
      fire(
          step,
          event == Event.INSERT ? null : requireNonNull(rows.old().next()).values(),
          event == Event.DELETE ? null : requireNonNull(rows.now().next()).values(),
          beforeCall);
    }
  }

  private void fire(
      Step step,
      @Nullable Object @Nullable [] old,
      @Nullable Object @Nullable [] now,
      Runnable beforeCall) {
    for (TriggerCall call : calls(step, old, now)) {
      if (!step.due.get(step.firedCalls++)) {
        continue;
      }
      beforeCall.run();
      Map<String, Rows> tables = new HashMap<>();
      if (call.trigger().traits().oldTable() instanceof String name) {
        tables.put(name, transitions(step.round, step.change).old());
      }
      if (call.trigger().traits().newTable() instanceof String name) {
        tables.put(name, transitions(step.round, step.change).now());
      }
      if (!tables.isEmpty()) {
        rounds.remove(Relation.of(step.change), step.round);
      }
      var _ = triggers.run(call, tables);
    }
  }

  @Override
  public void close() {
    opened.forEach(Versions::close);
  }
}
