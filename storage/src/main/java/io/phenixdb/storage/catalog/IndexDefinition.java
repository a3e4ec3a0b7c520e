package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A secondary index over scalar columns. A unique one also appears among the table's unique keys
 * under its name.
 *
 * @param columns ordinals in the table; those of hidden columns for expressions, and last that of
 *     the condition of a partial index
 * @param options null for {@link IndexClauses#DEFAULT}; see {@link #traits}
 * @param constraint the exclusion constraint or deferrable key that it stands for, or null
 */
@WireName("IndexDefinition")
public record IndexDefinition(
    long id,
    QualifiedName name,
    long tableId,
    List<Integer> columns,
    boolean unique,
    @Nullable IndexClauses options,
    @Nullable IndexConstraint constraint)
    implements LookupIndex {
  public IndexDefinition {
    columns = List.copyOf(columns);
    options = IndexClauses.DEFAULT.equals(options) ? null : options;
  }

  /** Whether it stands for a deferrable primary key. */
  public boolean isPrimaryKey() {
    return constraint != null && constraint.kind() == IndexConstraint.Kind.PRIMARY_KEY;
  }

  /** Whether it is unique with NULLS NOT DISTINCT. */
  public boolean hasEqualNulls(TableDefinition table) {
    return table.uniqueKeys().stream()
        .anyMatch(key -> key.nullsNotDistinct() && key.name().equals(name.name()));
  }

  /** Whether it is the inverted index of sparse vectors. */
  public boolean isSparse() {
    return !traits().unbuilt()
        && traits().key(0).operatorClass() instanceof String operators
        && operators.startsWith("sparsevec_");
  }

  /** Its options. */
  public IndexClauses traits() {
    return options == null ? IndexClauses.DEFAULT : options;
  }

  /** The ordinals of its columns, and of those that it includes. */
  public List<Integer> allColumns() {
    return Stream.concat(columns.stream(), traits().included().stream()).toList();
  }

  @Override
  public String description() {
    return "index " + name.name();
  }

  /** The columns that it is over, without that of its condition. */
  public List<ColumnDefinition> keyColumns(TableDefinition table) {
    return columns.stream()
        .map(ordinal -> PartialIndexKeys.asWritten(table, columns, ordinal))
        .filter(column -> !column.isIndexCondition())
        .map(column -> column.isIndexTerms() ? source(column, table) : column)
        .toList();
  }

  /** The column whose terms a hidden column keeps, or the hidden one for those of an expression. */
  private static ColumnDefinition source(ColumnDefinition terms, TableDefinition table) {
    String sql = String.valueOf(terms.generationSql());
    boolean bare = sql.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '_');
    return table.columns().stream()
        .filter(column -> sql.equals(bare ? column.name() : '"' + column.name() + '"'))
        .findFirst()
        .orElse(terms);
  }

  /** Whether it is an inverted index, as {@code USING gin} creates over JSON and arrays. */
  public boolean isInverted(TableDefinition table) {
    return table.columns().get(columns.getFirst()).isIndexTerms();
  }

  /**
   * The interval indexes of a gist index or an exclusion constraint over a range or a network. The
   * first has the columns that are compared for equality before the interval. If there are any, the
   * second has the interval alone.
   */
  public List<IndexPrefix> intervalIndexes(TableDefinition table) {
    List<Integer> equal = new ArrayList<>();
    List<Integer> last = new ArrayList<>();
    boolean gist =
        constraint != null
            || (traits().unbuilt()
                && Set.of("gist", "spgist").contains(String.valueOf(traits().method())));
    for (int i = 0; gist && i < columns.size(); i++) {
      ColumnDefinition column = table.columns().get(columns.get(i));
      boolean interval = IntervalKey.supports(column.type());
      if (column.isIndexCondition()) {
        last.addAll(last.isEmpty() ? List.of() : columns.subList(i, i + 1));
      } else if (constraint == null
          ? !interval && KeyEncoder.preservesOrder(column.type())
          : constraint.operators().get(i) == IndexConstraint.Operator.EQUAL) {
        equal.add(columns.get(i));
      } else if (interval
          && last.isEmpty()
          && (constraint == null
              || constraint.operators().get(i) == IndexConstraint.Operator.OVERLAPS)) {
        last.add(columns.get(i));
      }
    }
    equal.addAll(last);
    return last.isEmpty()
        ? List.of()
        : Stream.of(equal, last)
            .distinct()
            .map(each -> new IndexPrefix(each, description(), true))
            .toList();
  }

  /** The SQL text of what rows must satisfy to be in it; null for an index of all rows. */
  public @Nullable String condition(TableDefinition table) {
    return columns.stream()
        .map(table.columns()::get)
        .filter(ColumnDefinition::isIndexCondition)
        .map(ColumnDefinition::generationSql)
        .findFirst()
        .orElse(null);
  }

  /** A copy with a new identity, so that the index is rebuilt. */
  public IndexDefinition renewed(long newId, QualifiedName newName) {
    return moved(newId, newName, tableId, ordinals -> ordinals);
  }

  /** The same as another object, over columns at other places of a table. */
  public IndexDefinition moved(
      long newId, QualifiedName newName, long newTableId, UnaryOperator<List<Integer>> ordinals) {
    return new IndexDefinition(
        newId,
        newName,
        newTableId,
        ordinals.apply(columns),
        unique,
        traits().withIncluded(ordinals.apply(traits().included())),
        constraint);
  }

  /** The same with the checks of its constraint stopped or in force, if that is deferrable. */
  public IndexDefinition disabled(boolean wanted) {
    return constraint == null || !constraint.deferrable()
        ? this
        : new IndexDefinition(
            id,
            name,
            tableId,
            columns,
            unique,
            options,
            new IndexConstraint(
                constraint.kind(), constraint.operators(), true, constraint.deferred(), wanted));
  }
}
