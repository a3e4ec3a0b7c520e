package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.column.type.DataType;

/** A column that gets {@link ColumnPatch patches}, and that a later commit may add to its table. */
public record PendingColumn(int id, DataType type) {
  /** What segments need to know of a column. */
  public static PendingColumn of(ColumnDefinition column) {
    return new PendingColumn(column.id(), column.type());
  }

  /** A definition under which segments can store it. */
  public ColumnDefinition definition() {
    return new ColumnDefinition(id, "$pending_" + id, type, true, null, IdentityKind.NONE, 0, null);
  }
}
