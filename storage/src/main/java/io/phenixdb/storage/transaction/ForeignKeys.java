package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.ConstraintRows.KeyLookup;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Foreign keys at a statement's end: referential actions for rows that were ended, then a
 * referenced row for every new one. Those that are deferred are checked at the transaction's end;
 * what they do to other rows, they do at once. Confined to the transaction's thread.
 */
final class ForeignKeys {
  private final EngineTransaction transaction;
  private final ConstraintScope scope;

  /**
   * The keys of a check of all that the transaction has written; null at the end of a statement.
   */
  private @Nullable Predicate<Reference> rechecked;

  ForeignKeys(EngineTransaction transaction) {
    this.transaction = transaction;
    this.scope = transaction.scope();
  }

  /** A foreign key with both of its tables. */
  record Reference(TableDefinition child, ForeignKeyDefinition key, TableDefinition parent) {

    /** The parent's unique key, whose column order may differ from the foreign key's. */
    KeyDefinition parentKey() {
      return keyOver(parentColumns());
    }

    private KeyDefinition keyOver(List<Integer> columns) {
      for (KeyDefinition candidate : parent.keys()) {
        if (candidate.columns().size() == columns.size()
            && candidate.columns().containsAll(columns)) {
          return candidate;
        }
      }
      throw new IllegalStateException("no key of " + parent.name() + " for " + key.name());
    }

    /** The key as it was for an operation, since a transaction can disable it for some of them. */
    ForeignKeyDefinition keyAt(WriteSet writes, int position) {
      if (writes.hasCatalogChanges()
          && writes.catalogAt(position).table(child.id()) instanceof TableDefinition then) {
        for (ForeignKeyDefinition earlier : then.foreignKeys()) {
          if (earlier.name().equals(key.name())) {
            return earlier;
          }
        }
      }
      return key;
    }

    /** The columns of the child whose bytes are compared. */
    List<Integer> childColumns() {
      return key.comparedColumns(child);
    }

    /** The columns of the parent that they are compared with. */
    List<Integer> parentColumns() {
      if (key.sortKeyColumns() == null) {
        return key.referencedColumns();
      }
      KeyDefinition declared = keyOver(key.referencedColumns());
      KeyDefinition companion =
          parent.keys().stream()
              .filter(each -> each.companion() && each.name().equals(declared.name()))
              .findFirst()
              .orElse(declared);
      return key.referencedColumns().stream()
          .map(ordinal -> companion.columns().get(declared.columns().indexOf(ordinal)))
          .toList();
    }

    KeyLookup parents(ConstraintScope scope) {
      return scope.rows().lookup(parent, parentKey().columns());
    }

    KeyLookup children(ConstraintScope scope) {
      return scope.rows().lookup(child, childColumns());
    }

    /**
     * Columns in the order of the foreign key, as values of the parent's key. A CHAR refers to the
     * VARCHAR without its padding.
     */
    Batch asParentKey(Batch keys) {
      List<Integer> order = parentKey().columns();
      ColumnVector[] columns = new ColumnVector[order.size()];
      for (int i = 0; i < columns.length; i++) {
        columns[i] =
            PaddedTexts.converted(
                keys.column(parentColumns().indexOf(order.get(i))),
                parent.columns().get(order.get(i)).type());
      }
      return Batch.of(keys.size(), columns);
    }

    /**
     * Keys of parents, for a lookup of their children. No CHAR refers to a VARCHAR that ends with a
     * blank, so that becomes NULL, which finds no row.
     */
    Batch asChildKey(Batch keys) {
      ColumnVector[] columns = TransactionReader.columns(keys);
      List<Integer> ordinals = childColumns();
      for (int i = 0; i < columns.length; i++) {
        DataType type = child.columns().get(ordinals.get(i)).type();
        if (PaddedTexts.onlyFirstIsPadded(type, columns[i].type())) {
          BytesColumn texts = (BytesColumn) columns[i];
          int[] rows = new int[keys.size()];
          Arrays.setAll(rows, row -> PaddedTexts.endsWithBlank(texts, row) ? -1 : row);
          columns[i] = texts.gather(rows, rows.length);
        }
      }
      return Batch.of(keys.size(), columns);
    }

    /** Whether new rows may refer to other keys than the committed versions that they replace. */
    boolean mayBeSetBy(Operation.Inserted inserted) {
      return !(inserted.changed() instanceof BitSet changed)
          || key.columns().stream().anyMatch(changed::get);
    }

    /** Raises 23503 unless the values of the foreign key have their parents. */
    void require(KeyLookup parents, Batch keys) {
      require(parents.find(asParentKey(keys)), keys);
    }

    private void require(long[] found, Batch keys) {
      ColumnVector[] columns = TransactionReader.columns(keys);
      for (int row = 0; row < keys.size(); row++) {
        if (needsParent(columns, row) && found[row] == 0) {
          throw missing(columns, row);
        }
      }
    }

    DatabaseException missing(ColumnVector[] columns, int row) {
      return new DatabaseException(
              SqlState.FOREIGN_KEY_VIOLATION,
              "table "
                  + parent.name()
                  + " has no row with the key "
                  + KeyText.of(columns, row)
                  + " that "
                  + child.name()
                  + " refers to (foreign key "
                  + key.name()
                  + ")")
          .about(subject())
          .worded(
              Violations.missingParent(
                  key, Violations.Key.of(child, key.columns(), columns, row), parent));
    }

    /** Whether a row must have a parent; 23503 where MATCH FULL finds only some columns NULL. */
    boolean needsParent(ColumnVector[] columns, int row) {
      boolean anyNull = anyNull(columns, row);
      if (anyNull
          && key.matchFull()
          && Arrays.stream(columns).anyMatch(column -> !column.isNull(row))) {
        throw new DatabaseException(
                SqlState.FOREIGN_KEY_VIOLATION,
                "MATCH FULL does not allow a mix of NULL and other values (foreign key "
                    + key.name()
                    + " of "
                    + child.name()
                    + ")")
            .about(subject())
            .worded(Violations.mixedNulls(key, child));
      }
      return !anyNull;
    }

    private ErrorSubject subject() {
      return new ErrorSubject(child.name().schema(), child.name().name(), "", key.name());
    }

    DatabaseException stillUsed(ColumnVector[] columns, int row) {
      return new DatabaseException(
              SqlState.FOREIGN_KEY_VIOLATION,
              "the row with the key "
                  + KeyText.of(columns, row)
                  + " of table "
                  + parent.name()
                  + " is still referred to by table "
                  + child.name()
                  + " (foreign key "
                  + key.name()
                  + "); delete those rows first")
          .about(subject())
          .worded(
              Violations.stillReferenced(
                  key, Violations.Key.of(parent, key.referencedColumns(), columns, row), child));
    }
  }

  /** Foreign keys of a table. */
  static List<Reference> of(CatalogVersion catalog, TableDefinition child) {
    List<Reference> references = new ArrayList<>();
    for (ForeignKeyDefinition key : child.foreignKeys()) {
      TableDefinition parent = Objects.requireNonNull(catalog.table(key.referencedTableId()));
      references.add(new Reference(child, key, parent));
    }
    return references;
  }

  /** Foreign keys that refer to a table. */
  static List<Reference> to(CatalogVersion catalog, TableDefinition parent) {
    List<Reference> references = new ArrayList<>();
    for (TableDefinition child : catalog.childrenOf(parent.id())) {
      for (ForeignKeyDefinition key : child.foreignKeys()) {
        if (key.referencedTableId() == parent.id()) {
          references.add(new Reference(child, key, parent));
        }
      }
    }
    return references;
  }

  /** Checks the foreign keys that are deferred (23503). */
  void completeTransaction() {
    boolean changed = transaction.modesChanged();
    if (changed || transaction.writeSet().catalog().defersForeignKeys()) {
      rechecked = reference -> changed ? reference.key().deferrable() : reference.key().deferred();
      complete(0);
    }
  }

  /** Checks the foreign keys that may have been deferred and are not (23503). */
  void completeImmediate() {
    rechecked = reference -> reference.key().deferrable() && !isDeferred(reference);
    complete(0);
  }

  private boolean isDeferred(Reference reference) {
    ForeignKeyDefinition key = reference.key();
    return key.deferrable()
        && transaction.constraintModes().defers(reference.child(), key.name(), key.deferred());
  }

  /** Whether a foreign key is checked now. */
  private boolean isDue(Reference reference) {
    return rechecked == null ? !isDeferred(reference) : rechecked.test(reference);
  }

  /** Does what {@link Transaction#completeStatement} says. */
  void complete(int position) {
    applyActions(position, Transaction.LATEST);
    requireParents(position);
  }

  /**
   * Ended rows whose keys may be referenced.
   *
   * @param firstNew the ordinal of the new version of the first row, or -1
   * @param position of the operation in the write set
   */
  record Release(TableDefinition parent, Operation.Ended ended, int firstNew, int position) {}

  /** As {@link Transaction#applyActions}. */
  void applyActions(int from, int to) {
    // Actions append operations of their own, which are looked at in turn.
    for (Release next = nextRelease(from);
        next != null && next.position() < to;
        next = nextRelease(next.position() + 1)) {
      for (Reference reference : to(transaction.writeSet().catalog(), next.parent())) {
        if (rechecked == null || isDue(reference)) {
          actions(reference, next).forEach(Runnable::run);
        }
      }
    }
  }

  /**
   * The first release from a position on, or null. A statement leaves out those that it or a nested
   * statement has acted on.
   */
  @Nullable Release nextRelease(int position) {
    WriteSet writes = transaction.writeSet();
    IntUnaryOperator from = rechecked == null ? writes::nextUnsettled : i -> i;
    for (int i = from.applyAsInt(position); i < writes.position(); i = from.applyAsInt(i + 1)) {
      if (writes.operation(i) instanceof Operation.Ended ended
          && ended.removesKeys()
          && ended.rows().count() > 0
          && writes.catalog().table(ended.table().tableId()) instanceof TableDefinition parent
          && !writes.catalog().childrenOf(parent.id()).isEmpty()) {
        long firstNew =
            ended.update()
                    && i + 1 < writes.position()
                    && writes.operation(i + 1) instanceof Operation.Inserted next
                ? next.from()
                : -1;
        return new Release(parent, ended, (int) firstNew, i);
      }
      writes.settle(i);
    }
    return null;
  }

  /** Checks that the rows written since a position have their parents (23503). */
  void requireParents(int position) {
    WriteSet writes = transaction.writeSet();
    for (int i = position; i < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Inserted inserted) {
        TableDefinition child = writes.catalog().table(inserted.table().tableId());
        if (child != null && !child.foreignKeys().isEmpty()) {
          for (Reference reference : of(writes.catalog(), child)) {
            if (isDue(reference) && !reference.keyAt(writes, i).childDisabled()) {
              require(reference, inserted);
            }
          }
        }
      }
    }
  }

  static int[] toArray(List<Integer> ordinals) {
    int[] array = new int[ordinals.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = ordinals.get(i);
    }
    return array;
  }

  /**
   * The actions for rows that refer to ended ones. Only NO ACTION accepts another parent that has
   * taken over the key. An action may give rows the old key of another parent, so all referring
   * rows are found first.
   */
  List<Runnable> actions(Reference reference, Release release) {
    if (reference.equals(to(transaction.writeSet().catalog(), release.parent()).getLast())) {
      transaction.writeSet().settle(release.position());
    }
    if (reference.keyAt(transaction.writeSet(), release.position()).parentDisabled()) {
      return List.of();
    }
    int firstNew = release.firstNew();
    // An action runs once, at the end of its statement. Rows that came later are only checked.
    ReferentialAction action =
        rechecked != null
            ? ReferentialAction.NO_ACTION
            : firstNew < 0 ? reference.key().onDelete() : onUpdate(reference);
    if (action == ReferentialAction.NO_ACTION && !isDue(reference)) {
      return List.of();
    }
    boolean changes = action != ReferentialAction.NO_ACTION && action != ReferentialAction.RESTRICT;
    long[] rowIds = release.ended().rowIds();
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(rowIds, rowIds.length, toArray(reference.parentColumns()), new ScanStatistics());
    ColumnVector[] columns = TransactionReader.columns(keys);
    KeyLookup parents = reference.parents(scope);
    long[] holders = parents.find(reference.asParentKey(keys));
    // What FOR PORTION OF leaves of a deleted row keeps the row's key and its children.
    boolean followsRow =
        action != ReferentialAction.NO_ACTION
            && (firstNew >= 0 || reference.parent().validTime() == null);
    int[] released =
        IntStream.range(0, rowIds.length)
            .filter(row ->
                holders[row] == 0
                    || (followsRow
                        && (firstNew < 0 || isChanged(reference, rowIds[row], firstNew + row))))
            .toArray();
    long[][] users =
        reference
            .children(scope)
            .findChildren(reference.asChildKey(keys.select(released, released.length)), changes);
    boolean triggered = changes && hasTriggers(reference);
    List<Users> all =
        IntStream.range(0, released.length)
            .filter(i -> users[i].length > 0 || (triggered && !anyNull(columns, released[i])))
            .mapToObj(
                i -> new Users(released[i], firstNew < 0 ? -1 : firstNew + released[i], users[i]))
            .toList();
    if (!triggered) {
      return all.isEmpty() ? List.of() : List.of(() -> act(reference, action, all, columns));
    }
    // Triggers see one action for each parent, even for one without children.
    return all.stream()
        .<Runnable>map(
            part -> () -> act(reference, action, List.of(current(reference, part, keys)), columns))
        .toList();
  }

  /**
   * The users of a key after the triggers of earlier actions have run. Those of an updated key are
   * sought again only if one has changed, because an action may have given that key to other rows.
   */
  private Users current(Reference reference, Users found, Batch keys) {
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

  private boolean hasRules(Reference reference, ReferentialAction action) {
    return action == ReferentialAction.SET_DEFAULT
        || reference.key().columns().stream()
            .anyMatch(i -> reference.child().columns().get(i).isGenerated())
        || hasTriggers(reference);
  }

  private boolean hasTriggers(Reference reference) {
    return !transaction.catalog().triggersOf(reference.child().id()).isEmpty();
  }

  private static ReferentialAction onUpdate(Reference reference) {
    return Objects.requireNonNullElse(reference.key().onUpdate(), ReferentialAction.NO_ACTION);
  }

  private void act(
      Reference reference, ReferentialAction action, List<Users> parts, ColumnVector[] columns) {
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
              reference,
              users,
              key.columns(),
              some ->
                  keysOf(
                      reference,
                      Arrays.stream(some)
                          .map(user -> requireNonNull(successors.get(user)))
                          .toArray()),
              false);
        }
      }
      case SET_NULL, SET_DEFAULT ->
          refer(
              reference,
              users,
              deleted ? key.columnsSetOnDelete() : key.columns(),
              _ -> null,
              action == ReferentialAction.SET_DEFAULT);
    }
    boolean updates = !deleted || action != ReferentialAction.CASCADE;
    if (updates && isDue(reference) && hasRules(reference, action)) {
      requireUnused(reference, Batch.of(columns[0].size(), columns).select(rows, rows.length));
    }
  }

  /**
   * A default, a generation expression or a trigger may give a row its old reference again, which
   * its update does not check.
   */
  private void requireUnused(Reference reference, Batch keys) {
    long[][] children = reference.children(scope).findAll(reference.asChildKey(keys));
    int[] used = IntStream.range(0, keys.size()).filter(row -> children[row].length > 0).toArray();
    if (used.length > 0) {
      reference.require(reference.parents(scope), keys.select(used, used.length));
    }
  }

  /** Whether an update has changed a key, if only to an equal one that is spelled differently. */
  private boolean isChanged(Reference reference, long rowId, int successor) {
    ColumnVector[] before = keysOf(reference, rowId);
    ColumnVector[] after = keysOf(reference, TableWriteSet.rowId(successor));
    return IntStream.range(0, before.length).anyMatch(i -> !SameValues.at(before[i], after[i], 0));
  }

  /** The referenced columns of some row versions. */
  private ColumnVector[] keysOf(Reference reference, long... rowIds) {
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(
                rowIds,
                rowIds.length,
                toArray(reference.key().referencedColumns()),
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
      Reference reference,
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

  /** Does what {@link Transaction#unreferenced} says. */
  long[] unreferenced(TableDefinition table, long[] rowIds) {
    long[] left = rowIds;
    for (Reference reference : to(transaction.writeSet().catalog(), table)) {
      ReferentialAction action = reference.key().onDelete();
      if (!reference.key().parentDisabled()
          && (action == ReferentialAction.NO_ACTION || action == ReferentialAction.RESTRICT)) {
        left = unreferenced(reference, left);
      }
    }
    return left;
  }

  private long[] unreferenced(Reference reference, long[] rowIds) {
    int[] key = toArray(reference.parentColumns());
    Batch keys =
        scope
            .rows()
            .reader(reference.parent())
            .fetch(rowIds, rowIds.length, key, new ScanStatistics());
    long[][] children = reference.children(scope).findAll(reference.asChildKey(keys));
    return IntStream.range(0, rowIds.length)
        .filter(row -> children[row].length == 0)
        .mapToLong(row -> rowIds[row])
        .toArray();
  }

  private void require(Reference reference, Operation.Inserted inserted) {
    if (reference.mayBeSetBy(inserted)) {
      long[] rowIds = inserted.standingRowIds();
      Batch keys =
          transaction
              .reader(reference.child())
              .fetch(
                  rowIds, rowIds.length, toArray(reference.childColumns()), new ScanStatistics());
      reference.require(reference.parents(scope).shareParents(reference.asParentKey(keys)), keys);
    }
  }

  static boolean anyNull(ColumnVector[] columns, int row) {
    for (ColumnVector column : columns) {
      if (column.isNull(row)) {
        return true;
      }
    }
    return false;
  }
}
