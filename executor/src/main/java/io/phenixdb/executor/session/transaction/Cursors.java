package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The open cursors of a session by name. Those of DECLARE and the portals of PostgreSQL's protocol
 * share the names. Confined to the session, but another thread may close them with it.
 */
public final class Cursors {
  private static final int MAX_CURSORS = 10_000;
  private static final String GENERATED = "<unnamed portal ";

  private final Map<String, Entry> entries = new ConcurrentHashMap<>();

  /** Cursors are numbered in the order of their creation. */
  private long nextNumber;

  /** Cursors with lower numbers belong to earlier transactions. */
  private long firstOfTransaction;

  private long generatedNames;

  private record Entry(Cursor cursor, long number, boolean held) {
    SessionControl.OpenCursor describe(String name) {
      return new SessionControl.OpenCursor(
          name, cursor.source().declaration(), held, cursor.isScrollable());
    }
  }

  Cursors() {}

  /** The cursors that have a name, in the order of their creation. */
  public List<SessionControl.OpenCursor> describe() {
    return entries.entrySet().stream()
        .filter(each -> !each.getKey().isEmpty())
        .sorted(Comparator.comparingLong(each -> each.getValue().number()))
        .map(each -> each.getValue().describe(each.getKey()))
        .toList();
  }

  /**
   * Adds a cursor. The one with the empty name replaces its predecessor.
   *
   * @param held whether it outlives the commit of its transaction
   * @throws DatabaseException 42P03 if the name is taken
   */
  public void add(String name, Cursor cursor, boolean held) {
    if (!name.isEmpty() && entries.containsKey(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + name + "\" already exists");
    }
    close(name);
    if (entries.size() >= MAX_CURSORS) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the connection has " + MAX_CURSORS + " cursors open; close those that are done");
    }
    entries.put(name, new Entry(cursor, nextNumber++, held));
  }

  /** A name for a cursor that has none. */
  public String newName() {
    return GENERATED + ++generatedNames + ">";
  }

  /** Whether a name comes from {@link #newName}. */
  public static boolean isGenerated(String name) {
    return name.startsWith(GENERATED);
  }

  /**
   * Adds a scrollable cursor that reads all rows at once. It is closed when the effects end or are
   * undone.
   */
  public void addComputed(
      String name, List<ResultColumn> columns, BatchCursor rows, TransactionEffects effects) {
    Cursor cursor = new Cursor(new ComputedRows(columns, rows), new PassedRows(true, this));
    long number = nextNumber;
    add(name, cursor, false);
    effects.add(
        new TransactionEffects.Effect() {
          @Override
          public void end() {
            if (entries.get(name) instanceof Entry entry && entry.number() == number) {
              close(name);
            }
          }
        });
    cursor.execute(0);
    cursor.skip(Long.MAX_VALUE);
    cursor.rewind();
  }

  /** The cursor of a name; 34000 if there is none. */
  public Cursor get(String name) {
    if (find(name) instanceof Cursor cursor) {
      return cursor;
    }
    throw new DatabaseException(
        SqlState.INVALID_CURSOR_NAME, "cursor \"" + name + "\" does not exist");
  }

  /** The cursor of a name, or null. */
  public @Nullable Cursor find(String name) {
    return entries.get(name) instanceof Entry entry ? entry.cursor() : null;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Closes a cursor, if it exists. */
  public void close(String name) {
    if (entries.remove(name) instanceof Entry entry) {
      entry.cursor().close();
    }
  }

  /** Closes all cursors. */
  public void closeAll() {
    closeSince(0);
  }

  /** Closes the cursors that do not outlive a commit, so that it need not compute their rows. */
  public void closeUnlessHeld() {
    closeIf(entry -> !entry.held());
  }

  /** Whether the open transaction has declared a cursor that outlives it. */
  public boolean hasNewHeld() {
    return entries.values().stream()
        .anyMatch(entry -> entry.held() && entry.number() >= firstOfTransaction);
  }

  /** The current position, for {@link #closeSince}. */
  long mark() {
    return nextNumber;
  }

  void closeSince(long mark) {
    closeIf(entry -> entry.number() >= mark);
  }

  void endTransaction(boolean committed) {
    long first = firstOfTransaction;
    firstOfTransaction = nextNumber;
    closeUnlessHeld();
    if (!committed) {
      closeSince(first);
    }
  }

  /** The portal whose statement causes this, such as a COMMIT, stays open. */
  private void closeIf(Predicate<Entry> test) {
    if (!entries.isEmpty()) {
      entries.forEach((name, entry) -> {
        if (test.test(entry) && !entry.cursor().isExecuting()) {
          close(name);
        }
      });
    }
  }

  /** The size of the rows that all cursors keep in order to move backward. */
  long keptBytes() {
    return entries.values().stream().mapToLong(entry -> entry.cursor().keptBytes()).sum();
  }
}
