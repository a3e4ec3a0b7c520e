package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the indexes that serve a filter or provide a required order. Which of them is read is
 * decided when the scan starts, from the number of entries in its ranges.
 */
final class IndexChoice {
  /** The scan counts the entries of at most this many alternatives. */
  private static final int MAX_ALTERNATIVES = 6;

  private final TableDefinition table;
  private final List<IndexPrefix> indexes;
  private final Expression filter;
  private final boolean mixesDirections;
  private final Map<Integer, Expression> generated;

  /**
   * A choice for one access path.
   *
   * @param indexes those that have all rows which pass the filter
   * @param filter over the columns of the table by their ordinals
   * @param generated what the generated columns of the table hold
   * @param mixesDirections whether an order may change its direction once
   */
  IndexChoice(
      TableDefinition table,
      List<IndexPrefix> indexes,
      Expression filter,
      Map<Integer, Expression> generated,
      boolean mixesDirections) {
    this.mixesDirections = mixesDirections;
    this.generated = generated;
    this.table = table;
    this.indexes = indexes;
    this.filter = filter;
  }

  /** Ways to find all rows that pass, the most promising first. Each is a union of accesses. */
  List<List<IndexAccess>> alternatives() {
    List<List<IndexAccess>> alternatives = new ArrayList<>();
    Set<Integer> covered = new HashSet<>();
    for (IndexAccess access : narrowing(filter)) {
      if (covered.addAll(boundColumns(access))) {
        alternatives.add(List.of(access));
      }
    }
    for (Expression conjunct : Operands.terms(LogicOperator.AND, filter)) {
      List<IndexAccess> union = union(conjunct);
      if (union.stream().map(IndexAccess::index).distinct().count() > 1) {
        alternatives.add(union);
      }
    }
    return alternatives.stream().distinct().limit(MAX_ALTERNATIVES).toList();
  }

  /** One access for each operand of an OR; empty when some operand has none. */
  private List<IndexAccess> union(Expression condition) {
    List<Expression> parts = Operands.terms(LogicOperator.OR, condition);
    List<IndexAccess> union = new ArrayList<>();
    for (int i = 0; parts.size() > 1 && i < parts.size(); i++) {
      // The other conjuncts hold for each operand too.
      List<Expression> conjuncts = new ArrayList<>(Operands.terms(LogicOperator.AND, filter));
      conjuncts.set(conjuncts.indexOf(condition), parts.get(i));
      Expression part = parts.get(i);
      IndexAccess best =
          narrowing(new Expression.Call(LogicOperator.AND, conjuncts, DataType.BOOLEAN)).stream()
              .filter(access -> !access(access.index(), part).condition().equals(KeyCondition.TRUE))
              .findFirst()
              .orElse(null);
      if (best == null) {
        return List.of();
      }
      union.add(best);
    }
    return union;
  }

  /** The accesses that read only a part of the table, those that bound more columns first. */
  private List<IndexAccess> narrowing(Expression condition) {
    return indexes.stream()
        .map(index -> access(index, condition))
        .filter(access -> !boundColumns(access).isEmpty())
        .sorted(Comparator.comparingInt(access -> -score(access)))
        .toList();
  }

  private IndexAccess access(IndexPrefix index, Expression condition) {
    return new IndexAccess(
        index,
        switch (IndexMethod.of(table, index)) {
          case ORDERED -> new KeyConditions(table, index.columns()).of(condition);
          case INVERTED ->
              new TermConditions(Objects.requireNonNull(generated.get(index.columns().getFirst())))
                  .of(condition);
          case INTERVAL -> ofInterval(index, condition);
        });
  }

  private KeyCondition ofInterval(IndexPrefix index, Expression condition) {
    int last = index.intervalPosition(table);
    int column = index.columns().get(last);
    IntervalConditions interval = new IntervalConditions(column, last);
    KeyCondition overlaps =
        IntervalKey.supports(table.columns().get(column).type())
            ? interval.of(condition)
            : interval.ofPeriod(new KeyConditions(table, index.columns()).of(condition));
    // It lacks the rows without an interval, so the other columns alone cannot be searched.
    return overlaps.equals(KeyCondition.TRUE)
        ? overlaps
        : KeyConditions.and(
            List.of(
                new KeyConditions(table, index.columns().subList(0, last)).of(condition),
                overlaps));
  }

  /** The columns that limit the ranges of an access, or the rows of its partial index. */
  List<Integer> boundColumns(IndexAccess access) {
    List<Integer> columns = access.index().columns();
    int count = enumerated(access);
    count += count < columns.size() && KeyConditions.bounds(access.condition(), count) ? 1 : 0;
    List<Integer> bound = new ArrayList<>(columns.subList(0, count));
    // An index that lacks the rows without terms or an interval cannot be read whole.
    if (TableIndexes.isPartial(table, access.index()) && (count > 0 || isOrdered(access.index()))) {
      bound.add(columns.getLast());
    }
    return bound;
  }

  private static int enumerated(IndexAccess access) {
    int count = 0;
    while (count < access.index().columns().size()
        && KeyConditions.enumerates(access.condition(), count)) {
      count++;
    }
    return count;
  }

  private int score(IndexAccess access) {
    return enumerated(access) + boundColumns(access).size();
  }

  /**
   * An index that has the rows in the order of some leading sort keys.
   *
   * @param position of the index column that the first of the keys sorts by
   * @param keys the sort keys that it serves, without those that the filter makes constant
   * @param complete whether the other sort keys cannot change the order
   */
  record Match(IndexAccess access, int position, List<SortKey> keys, boolean complete) {}

  /** The best index for sort keys over the table's columns, or null. */
  @Nullable Match ordering(WantedOrder wanted) {
    List<SortKey> varying = wanted.keys().stream().filter(key -> !isFixed(key.column())).toList();
    return indexes.stream()
        .filter(index -> !varying.isEmpty() && isOrdered(index))
        .map(index -> match(access(index, filter), varying, wanted.repeatsRows()))
        .filter(match -> !match.keys().isEmpty())
        .max(
            Comparator.comparing(Match::complete)
                .thenComparingInt(match -> score(match.access()))
                .thenComparingInt(match -> match.keys().size())
                .thenComparingInt(match -> -indexes.indexOf(match.access().index())))
        .orElse(null);
  }

  private boolean isFixed(int column) {
    return column >= 0
        && KeyConditions.fixes(new KeyConditions(table, List.of(column)).of(filter), 0);
  }

  private Match match(IndexAccess access, List<SortKey> keys, boolean repeatsRows) {
    List<Integer> columns = access.index().columns();
    int first = 0;
    int matched = 0;
    int turns = 0;
    int position = 0;
    for (; position < columns.size() && matched < keys.size(); position++) {
      if (isFixed(columns.get(position))) {
        continue;
      }
      SortKey key = keys.get(matched);
      turns += matched > 0 && key.descending() != keys.get(matched - 1).descending() ? 1 : 0;
      if (key.column() != columns.get(position)
          || turns > (mixesDirections ? 1 : 0)
          || !follows(key, matched == 0)) {
        break;
      }
      first = matched++ == 0 ? position : first;
    }
    boolean complete =
        matched == keys.size() || (!repeatsRows && isUnique(columns.subList(0, position)));
    return new Match(access, first, keys.subList(0, matched), complete);
  }

  /** An index has NULL last. Only for its first varying column can a scan read NULL separately. */
  private boolean follows(SortKey key, boolean isLeading) {
    ColumnDefinition column = table.columns().get(key.column());
    return KeyEncoder.preservesOrder(column.type())
        && (isLeading || !column.nullable() || key.nullsFirst() == key.descending());
  }

  private boolean isUnique(List<Integer> columns) {
    return table.keys().stream()
        .anyMatch(key ->
            columns.containsAll(key.columns())
                && key.columns().stream().noneMatch(each -> table.columns().get(each).nullable()));
  }

  private boolean isOrdered(IndexPrefix index) {
    return IndexMethod.of(table, index) == IndexMethod.ORDERED;
  }
}
