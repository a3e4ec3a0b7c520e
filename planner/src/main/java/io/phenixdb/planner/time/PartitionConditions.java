package io.phenixdb.planner.time;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Conditions in SQL on the rows of a table with partitions, and on their bounds. Immutable. */
public final class PartitionConditions {
  /** In a bound: before all values. */
  public static final String MIN = "MINVALUE";

  /** In a bound: behind all values. */
  public static final String MAX = "MAXVALUE";

  /** In a list. */
  public static final String NULL = "NULL";

  private final Partitioning partitioning;
  private final List<String> key;

  /** The conditions for a table that has a {@link Partitioning}. */
  public PartitionConditions(TableDefinition table) {
    this.partitioning = Objects.requireNonNull(table.partitioning());
    this.key =
        partitioning.columnIds().stream()
            .map(id -> Identifiers.text(table.columns().get(table.ordinalOf(id)).name()))
            .toList();
  }

  /** The names of the key's columns. */
  public List<String> key() {
    return key;
  }

  /** What each row of the table must satisfy; null when it takes all. */
  public @Nullable String ofTable() {
    boolean takesAll =
        partitioning.widthSql() != null
            || partitioning.partitions().stream().anyMatch(each -> each.values().isEmpty());
    return takesAll ? null : inAny();
  }

  /** What is true for the rows of a partition alone. */
  public String of(Partition partition) {
    if (partition.values().isEmpty()) {
      return "(" + inAny() + ") IS NOT TRUE";
    }
    if (partitioning.byList()) {
      return among(key.getFirst(), partition.values());
    }
    String first = key.getFirst();
    List<String> all = new ArrayList<>();
    key.forEach(column -> all.add(column + " IS NOT NULL"));
    // Scans skip blocks by the first column.
    if (isValue(partition.values().getFirst())) {
      all.add(first + " >= " + partition.values().getFirst());
    }
    if (isValue(partition.to().getFirst())) {
      all.add(first + (key.size() > 1 ? " <= " : " < ") + partition.to().getFirst());
    }
    if (key.size() > 1) {
      all.add("NOT " + less(key, partition.values()) + " AND " + less(key, partition.to()));
    }
    return String.join(" AND ", all);
  }

  /** Whether a new range has no key in it. */
  public String isEmpty(Partition partition) {
    return partition.to().isEmpty() ? "FALSE" : "NOT " + less(partition.values(), partition.to());
  }

  /** Whether a new bound has a key that one of the table's partitions has. */
  public String overlaps(Partition partition) {
    if (partition.values().isEmpty()) {
      return partitioning.partitions().stream().anyMatch(each -> each.values().isEmpty())
          ? "TRUE"
          : "FALSE";
    }
    return any(
        joined().stream()
            .map(other ->
                partitioning.byList()
                    ? any(partition.values().stream().map(value -> among(value, other.values())))
                    : less(partition.values(), other.to())
                        + " AND "
                        + less(other.values(), partition.to())));
  }

  private String inAny() {
    return any(joined().stream().map(this::of));
  }

  /** The bounds, with one for all lists, and one for ranges that follow each other. */
  private List<Partition> joined() {
    List<Partition> bounded =
        partitioning.partitions().stream().filter(each -> !each.values().isEmpty()).toList();
    if (partitioning.byList()) {
      List<String> values = bounded.stream().flatMap(each -> each.values().stream()).toList();
      return values.isEmpty() ? List.of() : List.of(new Partition(0, values, List.of()));
    }
    Map<List<String>, List<String>> ends = new HashMap<>();
    bounded.forEach(range -> ends.put(range.values(), range.to()));
    Set<List<String>> followers = new HashSet<>(ends.values());
    List<Partition> joined = new ArrayList<>();
    for (Partition range : bounded) {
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

  private static String among(String value, List<String> list) {
    if (value.equals(NULL)) {
      return list.contains(NULL) ? "TRUE" : "FALSE";
    }
    List<String> values = list.stream().filter(each -> !each.equals(NULL)).toList();
    List<String> ways = new ArrayList<>();
    if (!values.isEmpty()) {
      ways.add(value + " IN (" + String.join(", ", values) + ")");
    }
    if (list.contains(NULL)) {
      ways.add(value + " IS NULL");
    }
    return any(ways.stream());
  }

  private static String any(Stream<String> conditions) {
    String text = conditions.map(each -> "(" + each + ")").collect(Collectors.joining(" OR "));
    return text.isEmpty() ? "FALSE" : text;
  }

  private static boolean isValue(String bound) {
    return !bound.equals(MIN) && !bound.equals(MAX);
  }

  /** Whether a key comes before another one, column by column. */
  private static String less(List<String> left, List<String> right) {
    if (left.isEmpty()) {
      return "FALSE";
    }
    String a = left.getFirst();
    String b = right.getFirst();
    if (!isValue(a) || !isValue(b)) {
      return !a.equals(b) && (a.equals(MIN) || b.equals(MAX)) ? "TRUE" : "FALSE";
    }
    String rest = less(left.subList(1, left.size()), right.subList(1, right.size()));
    return "(%s < %s OR (%s = %s AND %s))".formatted(a, b, a, b, rest);
  }

  /** A bound as CREATE TABLE has it. */
  public static String text(Partition partition) {
    String values = String.join(", ", partition.values());
    if (partition.values().isEmpty()) {
      return "DEFAULT";
    }
    return partition.to().isEmpty()
        ? "FOR VALUES IN (" + values + ")"
        : "FOR VALUES FROM (" + values + ") TO (" + String.join(", ", partition.to()) + ")";
  }
}
