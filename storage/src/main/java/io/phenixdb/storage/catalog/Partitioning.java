package io.phenixdb.storage.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a table or of another partition. The table stores all rows; a partition is a
 * view of those within its bound.
 *
 * @param columnIds ids of the key's columns, with {@link #EXPRESSION} for each expression
 * @param byList whether bounds list values
 * @param widthSql the interval of a table that takes rows without a partition for them, or null
 * @param byHash whether bounds are remainders of a hash; with neither flag they are ranges
 * @param expressions canonical SQL texts of the key's expressions, in order
 */
public record Partitioning(
    List<Integer> columnIds,
    boolean byList,
    @Nullable String widthSql,
    List<Partition> partitions,
    boolean byHash,
    List<String> expressions) {

  /** Stands among the ids of a key's columns for an expression. */
  public static final int EXPRESSION = -1;

  public Partitioning {
    columnIds = List.copyOf(columnIds);
    partitions = List.copyOf(partitions);
    expressions = List.copyOf(expressions);
  }

  /**
   * One partition. Each value is a constant in SQL, {@code NULL}, {@code MINVALUE} or {@code
   * MAXVALUE}.
   *
   * @param viewId id of its view
   * @param values its list, the first key of its range, or its modulus and remainder; empty for the
   *     default partition
   * @param to the first key behind its range; else empty
   * @param partitioning its own partitions, or null
   * @param columnOrder ids of the columns that it shows first; the others follow in the table's
   *     order
   * @param checks that hold for its rows alone
   * @param notNull ids of the columns that refuse NULL in its rows
   */
  public record Partition(
      long viewId,
      List<String> values,
      List<String> to,
      @Nullable Partitioning partitioning,
      List<Integer> columnOrder,
      List<CheckDefinition> checks,
      List<Integer> notNull) {
    public Partition {
      values = List.copyOf(values);
      to = List.copyOf(to);
      columnOrder = List.copyOf(columnOrder);
      checks = List.copyOf(checks);
      notNull = List.copyOf(notNull);
    }

    /** A partition that has a bound and nothing else. */
    public Partition(long viewId, List<String> values, List<String> to) {
      this(viewId, values, to, null, List.of(), List.of(), List.of());
    }

    /** Whether it takes the rows that no other partition takes. */
    public boolean isDefault() {
      return values.isEmpty();
    }

    /** The same with another bound. */
    public Partition withBound(List<String> otherValues, List<String> otherTo) {
      return new Partition(
          viewId, otherValues, otherTo, partitioning, columnOrder, checks, notNull);
    }

    /** The same with other partitions of its own. */
    public Partition with(@Nullable Partitioning other) {
      return new Partition(viewId, values, to, other, columnOrder, checks, notNull);
    }

    /** The same with another order of columns. */
    public Partition withColumnOrder(List<Integer> other) {
      return new Partition(viewId, values, to, partitioning, other, checks, notNull);
    }

    /** The same with other constraints. */
    public Partition withConstraints(
        List<CheckDefinition> otherChecks, List<Integer> otherNotNull) {
      return new Partition(
          viewId, values, to, partitioning, columnOrder, otherChecks, otherNotNull);
    }
  }

  /** Whether bounds are ranges. */
  public boolean byRange() {
    return !byList && !byHash;
  }

  /** The partitions at any depth, each before its own. */
  public Stream<Partition> all() {
    return partitions.stream()
        .mapMulti((each, all) -> {
          all.accept(each);
          if (each.partitioning() != null) {
            each.partitioning().all().forEach(all);
          }
        });
  }

  /** This and the partitionings of all partitions. */
  public Stream<Partitioning> levels() {
    return Stream.concat(
        Stream.of(this), all().flatMap(each -> Stream.ofNullable(each.partitioning())));
  }

  /** The partitions from the top down to that of a view; empty if it is none of them. */
  public List<Partition> path(long viewId) {
    for (Partition each : partitions) {
      if (each.viewId() == viewId) {
        return List.of(each);
      }
      List<Partition> below =
          each.partitioning() == null ? List.of() : each.partitioning().path(viewId);
      if (!below.isEmpty()) {
        return Stream.concat(Stream.of(each), below.stream()).toList();
      }
    }
    return List.of();
  }

  /** The partition that a view is, at any depth, or null. */
  public @Nullable Partition ofView(long viewId) {
    List<Partition> path = path(viewId);
    return path.isEmpty() ? null : path.getLast();
  }

  /** The same with other partitions. */
  public Partitioning with(List<Partition> others) {
    return new Partitioning(columnIds, byList, widthSql, others, byHash, expressions);
  }

  /** The same with another key. */
  public Partitioning withKey(List<Integer> otherIds, List<String> otherExpressions) {
    return new Partitioning(otherIds, byList, widthSql, partitions, byHash, otherExpressions);
  }

  /** The same with each level changed, the lowest first. */
  public Partitioning mapLevels(UnaryOperator<Partitioning> change) {
    return change.apply(
        with(
            partitions.stream()
                .map(each ->
                    each.partitioning() == null
                        ? each
                        : each.with(each.partitioning().mapLevels(change)))
                .toList()));
  }

  /** The same with each partition changed, at any depth. */
  public Partitioning map(UnaryOperator<Partition> change) {
    return mapLevels(level -> level.with(level.partitions.stream().map(change).toList()));
  }

  /** The same without the partitions of some views. */
  public Partitioning without(Set<Long> viewIds) {
    return mapLevels(level ->
        level.with(
            level.partitions.stream().filter(each -> !viewIds.contains(each.viewId())).toList()));
  }

  /** The same for another table, or another state of one; columns are matched by their names. */
  public Partitioning moved(TableDefinition from, TableDefinition to) {
    Map<Integer, Integer> ids = new HashMap<>(Map.of(EXPRESSION, EXPRESSION));
    if (from.id() == to.id()) {
      to.columns().forEach(column -> ids.put(column.id(), column.id()));
    }
    for (ColumnDefinition column : from.columns()) {
      int ordinal = to.columnOrdinal(column.name());
      if (ordinal >= 0) {
        ids.put(column.id(), to.columns().get(ordinal).id());
      }
    }
    UnaryOperator<List<Integer>> moved =
        old -> old.stream().flatMap(id -> Stream.ofNullable(ids.get(id))).toList();
    return mapLevels(level -> level.withKey(moved.apply(level.columnIds), level.expressions))
        .map(each ->
            each.withColumnOrder(moved.apply(each.columnOrder()))
                .withConstraints(each.checks(), moved.apply(each.notNull())));
  }

  /** Whether it is one level of ranges or lists over columns, with nothing but bounds. */
  public boolean isPlain() {
    return !byHash
        && expressions.isEmpty()
        && partitions.stream()
            .allMatch(each -> each.equals(new Partition(each.viewId(), each.values(), each.to())));
  }
}
