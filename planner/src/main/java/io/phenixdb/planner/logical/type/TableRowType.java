package io.phenixdb.planner.logical.type;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;

/** The composite type that every table defines. Stateless. */
public final class TableRowType {
  private TableRowType() {}

  /** The type of a table's rows, without its hidden columns. It has the table's id and name. */
  public static DataType of(TableDefinition table) {
    QualifiedName name = table.name();
    return DataType.of(
        new RowType(
            table.id(),
            name.name(),
            Identifiers.text(name.schema()) + "." + Identifiers.text(name.name()),
            table.visibleColumns().stream()
                .map(column -> new RowType.Field(column.name(), column.type()))
                .toList()));
  }
}
