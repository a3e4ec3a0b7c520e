package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.ConstraintRows.KeyLookup;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** A foreign key with both of its tables. */
record KeyReference(TableDefinition child, ForeignKeyDefinition key, TableDefinition parent) {

  /** Foreign keys of a table. */
  static List<KeyReference> of(CatalogVersion catalog, TableDefinition child) {
    List<KeyReference> references = new ArrayList<>();
    for (ForeignKeyDefinition key : child.foreignKeys()) {
      TableDefinition parent = Objects.requireNonNull(catalog.table(key.referencedTableId()));
      references.add(new KeyReference(child, key, parent));
    }
    return references;
  }

  /** Foreign keys that refer to a table. */
  static List<KeyReference> to(CatalogVersion catalog, TableDefinition parent) {
    List<KeyReference> references = new ArrayList<>();
    for (TableDefinition child : catalog.childrenOf(parent.id())) {
      for (ForeignKeyDefinition key : child.foreignKeys()) {
        if (key.referencedTableId() == parent.id()) {
          references.add(new KeyReference(child, key, parent));
        }
      }
    }
    return references;
  }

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

  /** Raises 23503 unless a parent was found for each of the values that needs one. */
  void require(long[] found, Batch keys) {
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
    boolean anyNull = ForeignKeys.anyNull(columns, row);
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
