package io.phenixdb.planner.binder.scope;

import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * An item of FROM.
 *
 * @param alias the name that qualifies its columns; empty if there is none
 * @param schema the schema that may qualify the alias, or null
 * @param table the base table whose rows these are, or null
 * @param scalar whether it is a function with one column, for which the alias alone stands
 * @param optional whether an outer join may give rows without one of this item
 */
public record Source(
    String alias,
    @Nullable String schema,
    List<Column> columns,
    @Nullable TableDefinition table,
    boolean scalar,
    boolean optional) {
  /** Copies the list. */
  public Source {
    columns = List.copyOf(columns);
  }

  /** An item that is no table. */
  public Source(String alias, List<Column> columns) {
    this(alias, null, columns, null, false, false);
  }

  /** The columns that {@code alias.*} stands for. */
  public List<Column> visible() {
    return columns.stream().filter(column -> !column.isHidden()).toList();
  }

  /** The same item with other columns. */
  public Source with(List<Column> others) {
    return new Source(alias, schema, others, table, scalar, optional);
  }

  /**
   * The value of a column of its {@link #table}, whatever an alias calls it; null if there is none.
   */
  public @Nullable RexNode stored(String name) {
    return columns.stream()
        .filter(column -> column.origin() != null && column.origin().column().equals(name))
        .map(Column::value)
        .findFirst()
        .orElse(null);
  }

  /** The column with an id, or null. */
  public @Nullable Column column(int id) {
    return columns.stream()
        .filter(
            column -> column.value() instanceof RexInputRef reference && reference.getIndex() == id)
        .findFirst()
        .orElse(null);
  }
}
