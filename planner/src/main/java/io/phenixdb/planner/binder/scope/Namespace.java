package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The names that a FROM clause defines.
 *
 * @param sources its items, which qualified names search
 * @param columns what unqualified names search, in the order of {@code *}
 */
public record Namespace(List<Source> sources, List<Column> columns) {
  /** The names of a query without FROM. */
  public static final Namespace EMPTY = new Namespace(List.of(), List.of());

  /** The names of one item. */
  public static Namespace of(Source source) {
    return new Namespace(List.of(source), source.columns());
  }

  /** The names of both sides of a join. */
  public Namespace and(Namespace right) {
    return new Namespace(
        Stream.concat(sources.stream(), right.sources.stream()).toList(),
        Stream.concat(columns.stream(), right.columns.stream()).toList());
  }

  /** The same names for columns that may all be NULL. */
  public Namespace nullable(RelDataTypeFactory types) {
    return new Namespace(
        sources.stream()
            .map(source ->
                new Source(
                    source.alias(),
                    source.schema(),
                    nullable(source.columns(), types),
                    source.table(),
                    source.scalar(),
                    true))
            .toList(),
        nullable(columns, types));
  }

  private static List<Column> nullable(List<Column> columns, RelDataTypeFactory types) {
    return columns.stream().map(column -> column.nullable(types)).toList();
  }

  /**
   * The column of a name in a list, or null.
   *
   * @throws DatabaseException 42702 if several columns have the name
   */
  public static @Nullable Column find(List<Column> columns, String name, SqlNode place) {
    Column found = null;
    for (Column column : columns) {
      if (column.name().equals(name)) {
        if (found != null) {
          throw StatementErrors.at(
              place, SqlState.AMBIGUOUS_COLUMN, "column reference \"" + name + "\" is ambiguous");
        }
        found = column;
      }
    }
    String hidden = found == null ? HiddenColumns.calledBy(name) : null;
    return hidden == null ? found : find(columns, hidden, place);
  }

  /** Whether one of some ids is that of a column here. */
  public boolean hasAny(ImmutableBitSet ids) {
    return sources.stream()
        .flatMap(source -> source.columns().stream())
        .anyMatch(column ->
            column.value() instanceof RexInputRef reference && ids.get(reference.getIndex()));
  }
}
