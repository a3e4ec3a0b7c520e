package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.changes.PairingSorter.Entry;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.transaction.journal.LazyBatches;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the rows that one commit has removed from a table and added to it by a key. Unless both
 * sides have the same keys in the same order or few rows, this is a sort-merge join, which spills.
 *
 * @param operator what the temporary files are counted for
 * @param key the ordinals of the key's columns; empty to pair no rows
 * @param before what a change keeps of a removed row
 */
public record ChangePairs(
    Object operator,
    TableDefinition table,
    List<Integer> key,
    Function<ChangedRow, @Nullable String> before,
    ExecutionContext context) {
  /** Keys are only compared, so their texts do not depend on the session. */
  private static final TextOutput KEY_OUTPUT = TextOutput.postgres(ZoneOffset.UTC);

  /** Up to so many rows are paired in memory, because setting up two sorts would cost more. */
  private static final int FEW_ROWS = 128;

  /** The ordinals of a table's primary key, or none. */
  public static List<Integer> primaryKey(TableDefinition table) {
    return table.primaryKey() instanceof KeyDefinition primary ? primary.columns() : List.of();
  }

  /** A text that is equal for rows with the same values in some columns. */
  public static String keyText(ChangedRow row, TableDefinition table, List<Integer> ordinals) {
    return row.key(table, ordinals, KEY_OUTPUT);
  }

  /** What happened to a row. */
  public enum Kind {
    INSERT,
    UPDATE,
    DELETE
  }

  /**
   * One change.
   *
   * @param row the removed row of a delete, otherwise the added one
   * @param before what is kept of the removed row, if there is one
   */
  public record Change(Kind kind, ChangedRow row, @Nullable String before) {}

  /**
   * Gives the deletes to a consumer, and then the updates and inserts, each in the order of the
   * feed.
   */
  public void forEach(TableChanges changes, Consumer<Change> consumer) {
    Iterable<ChangedRow> removed = ChangedRow.of(table, changes.removed());
    Iterable<ChangedRow> added = ChangedRow.of(table, changes.added());
    if (key.isEmpty() || changes.removed().isEmpty() || changes.added().isEmpty()) {
      emit(removed, added, () -> null, consumer);
    } else if (haveSameKeys(removed.iterator(), added.iterator())) {
      Iterator<ChangedRow> old = removed.iterator();
      added.forEach(row -> consumer.accept(new Change(Kind.UPDATE, row, before.apply(old.next()))));
    } else if (LazyBatches.countRows(changes.removed()) + LazyBatches.countRows(changes.added())
        <= FEW_ROWS) {
      Iterator<Entry> paired = joinFew(removed, added).iterator();
      emit(removed, added, () -> paired.hasNext() ? paired.next() : null, consumer);
    } else {
      try (PairingSorter paired = PairingSorter.byPosition(operator, context)) {
        join(removed, added, paired);
        emit(removed, added, paired::next, consumer);
      }
    }
  }

  private boolean haveSameKeys(Iterator<ChangedRow> left, Iterator<ChangedRow> right) {
    while (left.hasNext() && right.hasNext()) {
      context.checkCancelled();
      ChangedRow old = left.next();
      ChangedRow row = right.next();
      if (!old.hasSameNumbers(row, key)
          && !keyText(old, table, key).equals(keyText(row, table, key))) {
        return false;
      }
    }
    return left.hasNext() == right.hasNext();
  }

  /** Returns what {@link #join} would add to its sorter, in the order of the positions. */
  private List<Entry> joinFew(Iterable<ChangedRow> removed, Iterable<ChangedRow> added) {
    Map<String, Entry> unpaired = new HashMap<>();
    long position = 0;
    for (ChangedRow row : removed) {
      unpaired.putIfAbsent(keyText(row, table, key), new Entry("", position++, before.apply(row)));
    }
    List<Entry> paired = new ArrayList<>();
    for (ChangedRow row : added) {
      if (unpaired.remove(keyText(row, table, key)) instanceof Entry old) {
        paired.add(old);
        paired.add(new Entry("", position, old.before()));
      }
      position++;
    }
    paired.sort(Comparator.comparingLong(Entry::position));
    return paired;
  }

  /** Adds the positions of both rows of each update to a sorter. */
  private void join(
      Iterable<ChangedRow> removed, Iterable<ChangedRow> added, PairingSorter paired) {
    try (PairingSorter all = PairingSorter.byKey(operator, context)) {
      long position = 0;
      for (ChangedRow row : removed) {
        all.add(new Entry(keyText(row, table, key), position++, before.apply(row)));
      }
      long firstAdded = position;
      for (ChangedRow row : added) {
        all.add(new Entry(keyText(row, table, key), position++, null));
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
        consumer.accept(new Change(Kind.DELETE, row, before.apply(row)));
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
}
