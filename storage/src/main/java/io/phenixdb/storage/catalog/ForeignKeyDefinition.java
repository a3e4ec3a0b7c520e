package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A foreign key: values of {@code columns} that have no NULL exist as a key of the referenced
 * table.
 *
 * @param columns ordinals in the referencing table
 * @param referencedTableId the table referred to
 * @param referencedColumns ordinals in it; they form its primary key or one of its unique keys
 * @param onDelete what deleting a referenced row does
 * @param onUpdate what another key of a referenced row does; null for NO_ACTION
 * @param deferred whether it is checked when the transaction ends, not each statement
 * @param deferrable whether SET CONSTRAINTS may defer it; true where it is deferred
 * @param notValid whether rows that are older than it were not checked
 * @param matchFull whether the columns must be all NULL or all have values
 * @param setOnDelete positions in {@code columns} of those that a deletion sets to NULL or to their
 *     defaults; null for all
 * @param childDisabled whether DISABLE TRIGGER ALL has stopped the checks of referencing rows
 * @param parentDisabled whether it has stopped the checks and actions for referenced rows
 * @param sortKeyColumns where the referenced key has a nondeterministic collation or another
 *     numeric type, the names of the hidden columns that are compared with it or its companion key,
 *     one for each of {@code columns}; else null
 */
public record ForeignKeyDefinition(
    String name,
    List<Integer> columns,
    long referencedTableId,
    List<Integer> referencedColumns,
    ReferentialAction onDelete,
    @Nullable ReferentialAction onUpdate,
    boolean deferred,
    boolean deferrable,
    boolean notValid,
    boolean matchFull,
    @Nullable List<Integer> setOnDelete,
    @NotSent boolean childDisabled,
    @NotSent boolean parentDisabled,
    @NotSent @Nullable List<String> sortKeyColumns) {
  public ForeignKeyDefinition {
    columns = List.copyOf(columns);
    referencedColumns = List.copyOf(referencedColumns);
    deferrable |= deferred;
    // A manifest without the list is read as having an empty one.
    setOnDelete = setOnDelete == null || setOnDelete.isEmpty() ? null : List.copyOf(setOnDelete);
    sortKeyColumns =
        sortKeyColumns == null || sortKeyColumns.isEmpty() ? null : List.copyOf(sortKeyColumns);
  }

  /** The same over columns at other places. */
  public ForeignKeyDefinition withColumns(List<Integer> own, List<Integer> referenced) {
    return changed(copy -> {
      copy.columns = own;
      copy.referencedColumns = referenced;
    });
  }

  /** The ordinals of the columns that a deletion sets to NULL or to their defaults. */
  public List<Integer> columnsSetOnDelete() {
    return setOnDelete == null ? columns : setOnDelete.stream().map(columns::get).toList();
  }

  /** The ordinals of the columns in its table whose bytes are compared with the referenced key. */
  public List<Integer> comparedColumns(TableDefinition table) {
    if (sortKeyColumns == null) {
      return columns;
    }
    List<String> names = table.columns().stream().map(ColumnDefinition::name).toList();
    return sortKeyColumns.stream().map(names::indexOf).toList();
  }

  /** The same with other hidden columns of sort keys. */
  public ForeignKeyDefinition withSortKeys(@Nullable List<String> names) {
    return changed(copy -> copy.sortKeyColumns = names);
  }

  /** The same under another name. */
  public ForeignKeyDefinition named(String other) {
    return changed(copy -> copy.name = other);
  }

  /** The same, checked at another time. */
  public ForeignKeyDefinition timed(boolean isDeferrable, boolean isDeferred) {
    return changed(copy -> {
      copy.deferred = isDeferred;
      copy.deferrable = isDeferrable;
    });
  }

  /** The same for all rows. */
  public ForeignKeyDefinition validated() {
    return changed(copy -> copy.notValid = false);
  }

  /** The same with each side disabled or enabled. */
  public ForeignKeyDefinition disabled(boolean child, boolean parent) {
    return changed(copy -> {
      copy.childDisabled = child;
      copy.parentDisabled = parent;
    });
  }

  /** Whether a table has this key, enabled or not. */
  public boolean isIn(TableDefinition table) {
    for (ForeignKeyDefinition other : table.foreignKeys()) {
      if (equals(other.disabled(childDisabled, parentDisabled))) {
        return true;
      }
    }
    return false;
  }

  /** Whether a plan may assume that every referencing row has a parent with the same bytes. */
  public boolean isTrusted() {
    return !notValid && !childDisabled && !parentDisabled && sortKeyColumns == null;
  }

  /** What happens to referencing rows. */
  public enum ReferentialAction {
    NO_ACTION,
    CASCADE,
    SET_NULL,
    /** As NO_ACTION, but at once: it is not put off with a deferred key. */
    RESTRICT,
    SET_DEFAULT
  }

  /** The components that a copy may change. */
  private final class Copy {
    String name = ForeignKeyDefinition.this.name;
    List<Integer> columns = ForeignKeyDefinition.this.columns;
    List<Integer> referencedColumns = ForeignKeyDefinition.this.referencedColumns;
    boolean deferred = ForeignKeyDefinition.this.deferred;
    boolean deferrable = ForeignKeyDefinition.this.deferrable;
    boolean notValid = ForeignKeyDefinition.this.notValid;
    boolean childDisabled = ForeignKeyDefinition.this.childDisabled;
    boolean parentDisabled = ForeignKeyDefinition.this.parentDisabled;
    @Nullable List<String> sortKeyColumns = ForeignKeyDefinition.this.sortKeyColumns;
  }

  private ForeignKeyDefinition changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new ForeignKeyDefinition(
        copy.name,
        copy.columns,
        referencedTableId,
        copy.referencedColumns,
        onDelete,
        onUpdate,
        copy.deferred,
        copy.deferrable,
        copy.notValid,
        matchFull,
        setOnDelete,
        copy.childDisabled,
        copy.parentDisabled,
        copy.sortKeyColumns);
  }
}
