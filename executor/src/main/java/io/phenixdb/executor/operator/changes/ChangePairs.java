package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.changes.PairingSorter.Entry;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the rows that one commit has removed from a table and added to it by their primary key.
 * Unless both sides have the same keys in the same order, this is a sort-merge join, which spills.
 */
record ChangePairs(
    PhysicalPlan.Changes plan, TableDefinition table, TextOutput output, ExecutionContext context) {

  enum Kind {
    INSERT,
    UPDATE,
    DELETE
  }

  /**
   * One change.
   *
   * @param row the removed row of a delete, otherwise the added one
   * @param before the removed row as JSON, if there is one and the plan asks for JSON
   */
  record Change(Kind kind, ChangedRow row, @Nullable String before) {}

  /**
   * Gives the deletes to a consumer, and then the updates and inserts, each in the order of the
   * feed.
   */
  void forEach(TableChanges changes, Consumer<Change> consumer) {
    Iterable<ChangedRow> removed = ChangedRow.of(table, changes.removed());
    Iterable<ChangedRow> added = ChangedRow.of(table, changes.added());
    if (table.primaryKey() == null || changes.removed().isEmpty() || changes.added().isEmpty()) {
      emit(removed, added, () -> null, consumer);
    } else if (haveSameKeys(removed.iterator(), added.iterator())) {
      Iterator<ChangedRow> old = removed.iterator();
      added.forEach(row -> consumer.accept(new Change(Kind.UPDATE, row, json(old.next()))));
    } else {
      try (PairingSorter paired = PairingSorter.byPosition(plan, context)) {
        join(removed, added, paired);
        emit(removed, added, paired::next, consumer);
      }
    }
  }

  private boolean haveSameKeys(Iterator<ChangedRow> left, Iterator<ChangedRow> right) {
    while (left.hasNext() && right.hasNext()) {
      context.checkCancelled();
      if (!left.next().key(table, output).equals(right.next().key(table, output))) {
        return false;
      }
    }
    return left.hasNext() == right.hasNext();
  }

  /** Adds the positions of both rows of each update to a sorter. */
  private void join(
      Iterable<ChangedRow> removed, Iterable<ChangedRow> added, PairingSorter paired) {
    try (PairingSorter all = PairingSorter.byKey(plan, context)) {
      long position = 0;
      for (ChangedRow row : removed) {
        all.add(new Entry(row.key(table, output), position++, json(row)));
      }
      long firstAdded = position;
      for (ChangedRow row : added) {
        all.add(new Entry(row.key(table, output), position++, null));
      }
      // Rows from before the key was added may have equal keys. The first of each side are paired.
      Entry old = null;
      for (Entry entry = all.next(); entry != null; entry = all.next()) {
        if (old == null || !old.key().equals(entry.key())) {
          old = entry.position() < firstAdded ? entry : null;
        } else if (entry.position() >= firstAdded) {
          paired.add(new Entry("", old.position(), null));
          paired.add(new Entry("", entry.position(), old.before()));
          old = null;
        }
      }
    }
  }

  private void emit(
      Iterable<ChangedRow> removed,
      Iterable<ChangedRow> added,
      Supplier<@Nullable Entry> paired,
      Consumer<Change> consumer) {
    long position = 0;
    Entry next = paired.get();
    for (ChangedRow row : removed) {
      if (next != null && next.position() == position) {
        next = paired.get();
      } else {
        consumer.accept(new Change(Kind.DELETE, row, json(row)));
      }
      position++;
    }
    for (ChangedRow row : added) {
      if (next != null && next.position() == position) {
        consumer.accept(new Change(Kind.UPDATE, row, next.before()));
        next = paired.get();
      } else {
        consumer.accept(new Change(Kind.INSERT, row, null));
      }
      position++;
    }
  }

  private @Nullable String json(ChangedRow removed) {
    return plan.asJson() ? removed.json(table, output) : null;
  }
}
