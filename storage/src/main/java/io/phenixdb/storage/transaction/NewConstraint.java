package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import java.util.ArrayList;
import java.util.List;

/** A constraint that a catalog change adds, and that existing rows may violate. */
sealed interface NewConstraint {
  /** The table with the constraint. */
  TableDefinition table();

  /** The tables whose rows decide whether it holds. */
  default List<Long> tableIds() {
    return List.of(table().id());
  }

  record NotNull(TableDefinition table, int ordinal) implements NewConstraint {}

  record Unique(TableDefinition table, KeyDefinition key) implements NewConstraint {}

  /** Also a deferrable key. */
  record Exclusion(TableDefinition table, IndexDefinition index) implements NewConstraint {}

  /** A key WITHOUT OVERLAPS. */
  record Period(TableDefinition table, ValidTime.Key key) implements NewConstraint {}

  record ForeignKey(KeyReference reference) implements NewConstraint {
    @Override
    public TableDefinition table() {
      return reference.child();
    }

    @Override
    public List<Long> tableIds() {
      return List.of(table().id(), reference.parent().id());
    }
  }

  /** Those of a change. A constraint that is only renamed, or whose columns move, is not new. */
  static List<NewConstraint> of(CatalogChange change, CatalogVersion before, CatalogVersion after) {
    if (change instanceof CatalogChange.CreateIndex create
        && create.index().constraint() instanceof IndexConstraint own
        && !own.disabled()) {
      return List.of(
          new Exclusion(requireNonNull(after.table(create.index().tableId())), create.index()));
    }
    if (!(change instanceof CatalogChange.AlterTable(TableDefinition table))) {
      return List.of();
    }
    TableDefinition old = requireNonNull(before.table(table.id()));
    List<NewConstraint> added = new ArrayList<>();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(i);
      int was = old.ordinalOf(column.id());
      if (!column.nullable()
          && (was < 0 ? column.initial() == null : old.columns().get(was).nullable())) {
        added.add(new NotNull(table, i));
      }
    }
    for (KeyDefinition key : table.keys()) {
      if (old.keys().stream()
          .noneMatch(known -> ids(old, known.columns()).equals(ids(table, key.columns())))) {
        added.add(new Unique(table, key));
      }
    }
    for (ValidTime.Key key : periodKeys(table)) {
      if (periodKeys(old).stream().noneMatch(known -> known.columnIds().equals(key.columnIds()))) {
        added.add(new Period(table, key));
      }
    }
    for (KeyReference reference : KeyReference.of(after, table)) {
      if (!reference.key().notValid()
          && KeyReference.of(before, old).stream().noneMatch(known -> implies(known, reference))) {
        added.add(new ForeignKey(reference));
      }
    }
    return added;
  }

  private static List<ValidTime.Key> periodKeys(TableDefinition table) {
    return table.validTime() == null ? List.of() : table.validTime().keys();
  }

  private static boolean implies(KeyReference known, KeyReference added) {
    return !known.key().notValid()
        && (known.key().isTrusted() || known.key().name().equals(added.key().name()))
        && known.parent().id() == added.parent().id()
        && known.key().matchFull() == added.key().matchFull()
        && ids(known.child(), known.childColumns()).equals(ids(added.child(), added.childColumns()))
        && ids(known.parent(), known.key().referencedColumns())
            .equals(ids(added.parent(), added.key().referencedColumns()));
  }

  private static List<Integer> ids(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> table.columns().get(ordinal).id()).toList();
  }
}
