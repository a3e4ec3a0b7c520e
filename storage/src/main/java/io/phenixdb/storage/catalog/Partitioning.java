package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.runtime.collection.ListEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    partitions = PartitionList.of(partitions);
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

    /** This partition and all below it. */
    public Stream<Partition> tree() {
      return Stream.concat(
          Stream.of(this), partitioning == null ? Stream.empty() : partitioning.all());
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

  private PartitionList list() {
    return PartitionList.of(partitions);
  }

  /** The default partition, and those with partitions, constraints or user-defined types. */
  public List<Partition> special() {
    return list().special();
  }

  /** The {@link #special} partitions at any depth, each before its own. */
  public Stream<Partition> allSpecial() {
    return special().stream()
        .flatMap(each ->
            Stream.concat(
                Stream.of(each),
                Stream.ofNullable(each.partitioning()).flatMap(Partitioning::allSpecial)));
  }

  /** The same with each of the {@link #allSpecial} partitions changed. */
  public Partitioning mapSpecial(UnaryOperator<Partition> change) {
    PartitionList changed = list();
    for (Partition each : special()) {
      changed =
          changed.with(
              each.viewId(),
              change.apply(
                  each.partitioning() == null
                      ? each
                      : each.with(each.partitioning().mapSpecial(change))));
    }
    return with(changed);
  }

  /** Whether every row is in a partition without partitions: no level has an interval. */
  public boolean isComplete() {
    return levels().allMatch(level -> level.widthSql == null);
  }

  /** Whether this level has a default partition. */
  public boolean hasDefault() {
    return special().stream().anyMatch(Partition::isDefault);
  }

  /** How the partitions of two versions of a level differ. */
  public static ListEdit<Partition> edit(
      @Nullable Partitioning before, @Nullable Partitioning after) {
    PartitionList none = PartitionList.of(List.of());
    return (after == null ? none : after.list()).editSince(before == null ? none : before.list());
  }

  /** The bounds, with one for all lists, and one for ranges that follow each other. */
  public List<Partition> joinedBounds() {
    return byHash ? partitions : joined(byList ? partitions : list().runs());
  }

  /**
   * Bounds of which a new one overlaps one if it overlaps any partition. They have every modulus.
   */
  public List<Partition> boundsNear(Partition added) {
    if (byHash) {
      return list().bounds().hashedNear(added);
    }
    List<Partition> near = list().bounds().neighbours(added);
    return near == null ? joinedBounds() : joined(near);
  }

  private List<Partition> joined(List<Partition> bounds) {
    if (byList) {
      List<String> values = bounds.stream().flatMap(each -> each.values().stream()).toList();
      return values.isEmpty() ? List.of() : List.of(new Partition(0, values, List.of()));
    }
    Map<List<String>, List<String>> ends = new HashMap<>();
    bounds.forEach(range -> ends.put(range.values(), range.to()));
    Set<List<String>> followers = new HashSet<>(ends.values());
    List<Partition> joined = new ArrayList<>();
    for (Partition range : bounds) {
      if (!followers.contains(range.values())) {
        List<String> to = range.to();
        while (ends.get(to) instanceof List<String> next) {
          to = next;
        }
        joined.add(new Partition(0, range.values(), to));
      }
    }
    return joined;
  }

  /** It does not visit the partitions. */
  @Override
  public int hashCode() {
    return Objects.hash(columnIds, partitions.size());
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
        Stream.of(this),
        special().stream()
            .flatMap(each -> Stream.ofNullable(each.partitioning()))
            .flatMap(Partitioning::levels));
  }

  /** The partitions from the top down to that of a view; empty if it is none of them. */
  public List<Partition> path(long viewId) {
    if (list().ofView(viewId) instanceof Partition own) {
      return List.of(own);
    }
    for (Partition each : special()) {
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
    return new Partitioning(
        columnIds, byList, widthSql, list().changedTo(others), byHash, expressions);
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
    Partitioning rest = this;
    for (long viewId : viewIds) {
      rest = rest.replace(viewId, null);
    }
    return rest;
  }

  /** The same with the partition of a view replaced, at any depth; null removes it. */
  public Partitioning replace(long viewId, @Nullable Partition other) {
    List<Partition> path = path(viewId);
    if (path.isEmpty()) {
      return this;
    }
    Partition top = path.getFirst();
    return with(
        list()
            .with(
                top.viewId(),
                path.size() == 1
                    ? other
                    : top.with(requireNonNull(top.partitioning()).replace(viewId, other))));
  }

  /** The same with one more partition. */
  public Partitioning plus(Partition partition) {
    return with(list().with(partition.viewId(), partition));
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

  /** The views of some partitions and of all below them. */
  public static List<Long> viewIds(List<Partition> partitions) {
    List<Long> ids = new ArrayList<>();
    for (Partition each : partitions) {
      ids.add(each.viewId());
      if (each.partitioning() != null) {
        ids.addAll(viewIds(each.partitioning().partitions()));
      }
    }
    return ids;
  }
}
