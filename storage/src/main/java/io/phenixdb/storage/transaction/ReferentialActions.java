package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.ConstraintRows.KeyLookup;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What one foreign key does to the rows that refer to ended ones. Confined to the transaction's
 * thread.
 */
final class ReferentialActions {
  private final EngineTransaction transaction;
  private final ConstraintScope scope;
  private final KeyReference reference;
  private final ReferentialAction action;

  /** Whether the foreign key is checked now, and not at the commit. */
  private final boolean due;

  ReferentialActions(
      EngineTransaction transaction,
      KeyReference reference,
      ReferentialAction action,
      boolean due) {
    this.transaction = transaction;
    this.scope = transaction.scope();
    this.reference = reference;
    this.action = action;
    this.due = due;
  }

  /**
   * The actions for some ended rows. Only NO ACTION accepts another parent that has taken over the
   * key. An action may give rows the old key of another parent, so all referring rows are found
   * first.
   */
  List<Runnable> of(ForeignKeys.Release release) {
    int firstNew = release.firstNew();
    boolean changes = action != ReferentialAction.NO_ACTION && action != ReferentialAction.RESTRICT;
    long[] rowIds = release.ended().rowIds();
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(
                rowIds,
                rowIds.length,
                ForeignKeys.toArray(reference.parentColumns()),
                new ScanStatistics());
    ColumnVector[] columns = TransactionReader.columns(keys);
    KeyLookup parents = reference.parents(scope);
    long[] holders = parents.find(reference.asParentKey(keys));
    int[] released =
        IntStream.range(0, rowIds.length)
            .filter(row ->
                holders[row] == 0
                    || (action != ReferentialAction.NO_ACTION
                        && (firstNew < 0
                            ? !isRemainder(holders[row], rowIds[row])
                            : isChanged(rowIds[row], firstNew + row))))
            .toArray();
    long[][] users =
        reference
            .children(scope)
            .findChildren(reference.asChildKey(keys.select(released, released.length)), changes);
    boolean triggered = changes && hasTriggers();
    List<Users> all =
        IntStream.range(0, released.length)
            .filter(i ->
                users[i].length > 0 || (triggered && !ForeignKeys.anyNull(columns, released[i])))
            .mapToObj(
                i -> new Users(released[i], firstNew < 0 ? -1 : firstNew + released[i], users[i]))
            .toList();
    if (!triggered) {
      return all.isEmpty() ? List.of() : List.of(() -> act(all, columns));
    }
    // Triggers see one action for each parent, even for one without children.
    return all.stream()
        .<Runnable>map(part -> () -> act(List.of(current(part, keys)), columns))
        .toList();
  }

  /**
   * The users of a key after the triggers of earlier actions have run. Those of an updated key are
   * sought again only if one has changed, because an action may have given that key to other rows.
   */
  private Users current(Users found, Batch keys) {
    if (found.successor() >= 0
        && Arrays.stream(found.rowIds())
            .allMatch(scope.rows().reader(reference.child())::visible)) {
      return found;
    }
    Batch key = reference.asChildKey(keys.select(new int[] {found.row()}, 1));
    return new Users(
        found.row(), found.successor(), reference.children(scope).findChildren(key, true)[0]);
  }

  /**
   * The rows that refer to one ended row.
   *
   * @param row its position in the release
   * @param successor the ordinal of its new version, or -1
   */
  private record Users(int row, int successor, long[] rowIds) {}

  private boolean hasRules() {
    return action == ReferentialAction.SET_DEFAULT
        || reference.key().columns().stream()
            .anyMatch(i -> reference.child().columns().get(i).isGenerated())
        || hasTriggers();
  }

  private boolean hasTriggers() {
    return !transaction.catalog().triggersOf(reference.child().id()).isEmpty();
  }

  private void act(List<Users> parts, ColumnVector[] columns) {
    ForeignKeyDefinition key = reference.key();
    int[] rows = parts.stream().mapToInt(Users::row).toArray();
    boolean deleted = parts.getFirst().successor() < 0;
    // Rows with equal keys, which a deferred key allows, have the same users.
    SequencedMap<Long, Long> successors = new LinkedHashMap<>();
    for (Users part : parts) {
      for (long user : part.rowIds()) {
        successors.putIfAbsent(user, TableWriteSet.rowId(part.successor()));
      }
    }
    long[] users = successors.keySet().stream().mapToLong(Long::longValue).toArray();
    switch (action) {
      case NO_ACTION, RESTRICT -> throw reference.stillUsed(columns, rows[0]);
      case CASCADE -> {
        if (deleted) {
          scope.rows().delete(reference.child(), users);
        } else {
          refer(
              users,
              key.columns(),
              some ->
                  keysOf(
                      Arrays.stream(some)
                          .map(user -> requireNonNull(successors.get(user)))
                          .toArray()),
              false);
        }
      }
      case SET_NULL, SET_DEFAULT ->
          refer(
              users,
              deleted ? key.columnsSetOnDelete() : key.columns(),
              _ -> null,
              action == ReferentialAction.SET_DEFAULT);
    }
    boolean updates = !deleted || action != ReferentialAction.CASCADE;
    if (updates && due && hasRules()) {
      requireUnused(Batch.of(columns[0].size(), columns).select(rows, rows.length));
    }
  }

  /**
   * A default, a generation expression or a trigger may give a row its old reference again, which
   * its update does not check.
   */
  private void requireUnused(Batch keys) {
    long[][] children = reference.children(scope).findAll(reference.asChildKey(keys));
    int[] used = IntStream.range(0, keys.size()).filter(row -> children[row].length > 0).toArray();
    if (used.length > 0) {
      reference.require(reference.parents(scope), keys.select(used, used.length));
    }
  }

  /**
   * Whether the new holder of a key is what FOR PORTION OF has left of the deleted row: the start
   * or the end of its period.
   */
  private boolean isRemainder(long holder, long deleted) {
    TableDefinition table = reference.parent();
    if (!(table.validTime() instanceof ValidTime time)) {
      return false;
    }
    int[] period = {table.ordinalOf(time.startColumnId()), table.ordinalOf(time.endColumnId())};
    Batch whole =
        transaction.reader(table).fetch(new long[] {deleted}, 1, period, new ScanStatistics());
    Batch part =
        scope.rows().reader(table).fetch(new long[] {holder}, 1, period, new ScanStatistics());
    int start = Long.compare(moment(part, 0), moment(whole, 0));
    int end = Long.compare(moment(part, 1), moment(whole, 1));
    return (start == 0 && end < 0) || (start > 0 && end == 0);
  }

  private static long moment(Batch period, int column) {
    return ((LongColumn) period.column(column)).get(0);
  }

  /** Whether an update has changed a key, if only to an equal one that is spelled differently. */
  private boolean isChanged(long rowId, int successor) {
    ColumnVector[] before = keysOf(rowId);
    ColumnVector[] after = keysOf(TableWriteSet.rowId(successor));
    return IntStream.range(0, before.length).anyMatch(i -> !SameValues.at(before[i], after[i], 0));
  }

  /** The referenced columns of some row versions. */
  private ColumnVector[] keysOf(long... rowIds) {
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(
                rowIds,
                rowIds.length,
                ForeignKeys.toArray(reference.key().referencedColumns()),
                new ScanStatistics());
    return TransactionReader.columns(keys);
  }

  /**
   * Lets rows refer to other keys.
   *
   * @param keys gives one for each of some rows, or null for NULL
   * @param toDefaults whether the defaults of the columns take the place of the key
   */
  private void refer(
      long[] users,
      List<Integer> ordinals,
      Function<long[], ColumnVector @Nullable []> keys,
      boolean toDefaults) {
    TableDefinition child = reference.child();
    int[] all = new int[child.columns().size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = i;
    }
    RowRules.Change change = new RowRules.Change(child, ordinals, toDefaults);
    TableReader reader = scope.rows().reader(child);
    for (long[] some : reader.batches(users, users.length, all, new ScanStatistics())) {
      Batch rows =
          withKey(
              child,
              reader.fetch(some, some.length, all, new ScanStatistics()),
              ordinals,
              keys.apply(some));
      scope
          .rows()
          .update(change, some, change.hasRules() ? scope.rows().applyRules(change, rows) : rows);
    }
  }

  private static Batch withKey(
      TableDefinition child, Batch old, List<Integer> ordinals, ColumnVector @Nullable [] key) {
    ColumnVector[] changed = TransactionReader.columns(old);
    for (int i = 0; i < ordinals.size(); i++) {
      DataType type = child.columns().get(ordinals.get(i)).type();
      if (key == null) {
        changed[ordinals.get(i)] = NullColumns.of(type, old.size());
        continue;
      }
      ColumnVector value = PaddedTexts.converted(key[i], type);
      ColumnBuilder column = new ColumnBuilder(type, old.size());
      for (int user = 0; user < old.size(); user++) {
        column.appendFrom(value, user);
      }
      changed[ordinals.get(i)] = column.build();
    }
    return Batch.of(old.size(), changed);
  }
}
