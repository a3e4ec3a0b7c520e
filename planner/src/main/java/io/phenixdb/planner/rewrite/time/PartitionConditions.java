package io.phenixdb.planner.rewrite.time;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.routine.HashClasses;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlCase;
import org.jspecify.annotations.Nullable;

/** Conditions in SQL on the rows of a table with partitions, and on their bounds. Immutable. */
public final class PartitionConditions {
  /** In a bound: before all values. */
  public static final String MIN = "MINVALUE";

  /** In a bound: behind all values. */
  public static final String MAX = "MAXVALUE";

  /** In a list. */
  public static final String NULL = "NULL";

  private final TableDefinition table;
  private final Partitioning partitioning;
  private final List<String> key = new ArrayList<>();

  /** The conditions for a table that has a {@link Partitioning}. */
  public PartitionConditions(TableDefinition table) {
    this(table, Objects.requireNonNull(table.partitioning()));
  }

  /** The conditions for one level of a table's partitions, among the rows that reach it. */
  public PartitionConditions(TableDefinition table, Partitioning partitioning) {
    this.table = table;
    this.partitioning = partitioning;
    Iterator<String> expressions = partitioning.expressions().iterator();
    for (int id : partitioning.columnIds()) {
      key.add(
          id == Partitioning.EXPRESSION
              ? "(" + expressions.next() + ")"
              : Identifiers.text(table.columns().get(table.ordinalOf(id)).name()));
    }
  }

  /** The query of a view. That of a partition follows from its table, whatever is stored. */
  public static String queryOf(ViewDefinition view, Catalog catalog) {
    return catalog.partitioned(view.id()) instanceof TableDefinition table
        ? "SELECT * FROM %s.%s WHERE %s"
            .formatted(
                Identifiers.text(table.name().schema()),
                Identifiers.text(table.name().name()),
                new PartitionConditions(table).within(view.id()))
        : view.sql();
  }

  /** What each row must satisfy to have a partition on every level; null when all rows do. */
  public @Nullable String ofTable() {
    List<String> all = new ArrayList<>();
    if (partitioning.widthSql() == null && !partitioning.hasDefault()) {
      all.add("(" + inAny() + ")");
    }
    for (Partition partition : partitioning.special()) {
      String below = partition.partitioning() == null ? null : below(partition).ofTable();
      if (below != null) {
        all.add("((" + of(partition) + ") IS NOT TRUE OR " + below + ")");
      }
    }
    return all.isEmpty() ? null : String.join(" AND ", all);
  }

  private PartitionConditions below(Partition partition) {
    return new PartitionConditions(table, Objects.requireNonNull(partition.partitioning()));
  }

  /** What is true for the rows of the partition of a view alone, at any depth. */
  public String within(long viewId) {
    Partition first = partitioning.path(viewId).getFirst();
    return first.viewId() == viewId
        ? of(first)
        : "(" + of(first) + ") AND (" + below(first).within(viewId) + ")";
  }

  /** The same for the row in a variable of a routine. */
  public String within(long viewId, String variable) {
    return "EXISTS (SELECT 1 FROM " + candidate(variable) + " WHERE " + within(viewId) + ")";
  }

  /** Whether the rows in two variables of a routine belong to different partitions. */
  public String areApart(String variable, String other) {
    return objectIdOf(variable) + " <> " + objectIdOf(other);
  }

  /** The OID of the lowest partition that the row in a variable of a routine belongs to. */
  public String objectIdOf(String variable) {
    return "(SELECT " + objectId(table.id()) + " FROM " + candidate(variable) + ")";
  }

  private String candidate(String variable) {
    return table.visibleColumns().stream()
        .map(column -> Identifiers.text(column.name()))
        .map(column -> variable + "." + column + " AS " + column)
        .collect(Collectors.joining(", ", "(SELECT ", ") AS candidate"));
  }

  /** The OID of the lowest partition that a row is in, or that of the object with an id. */
  public String objectId(long otherwise) {
    StringBuilder cases = new StringBuilder();
    for (Partition partition : partitioning.partitions()) {
      cases
          .append(" WHEN ")
          .append(of(partition))
          .append(" THEN ")
          .append(
              partition.partitioning() == null
                  ? Long.toString(ObjectIds.of(partition.viewId()))
                  : below(partition).objectId(partition.viewId()));
    }
    String own = Long.toString(ObjectIds.of(otherwise));
    return cases.isEmpty() ? own : "CASE" + cases + " ELSE " + own + " END";
  }

  /** Whether an index is that of a partition: a partial one whose condition is the bound. */
  public boolean isOf(IndexDefinition index, long viewId) {
    String condition = index.condition(table);
    return condition != null && condition.equals(canonical(viewId));
  }

  /** The canonical text of the condition of a partition. */
  public String canonical(long viewId) {
    return CanonicalText.of(syntax(viewId));
  }

  /** The canonical text of the condition of a partial vector or full-text index, or null. */
  public @Nullable String conditionOf(SearchIndexDefinition index) {
    if (index.predicate() instanceof IndexPredicate predicate) {
      return CanonicalText.of(StoredSql.expression(predicate.sql(table, Identifiers::text)));
    }
    ColumnDefinition key = table.columns().get(index.readColumns().getFirst());
    return key.isHidden()
            && StoredSql.expression(key.title()) instanceof SqlCase guard
            && guard.getWhenOperands().size() == 1
        ? CanonicalText.of(guard.getWhenOperands().getFirst())
        : null;
  }

  /**
   * Whether a text is a part of a partition's condition, and some key is hashed or an expression.
   */
  public boolean isOverExpressions(String sql) {
    return partitioning.levels().anyMatch(level -> level.byHash() || !level.expressions().isEmpty())
        && partitioning.all().anyMatch(each -> canonical(each.viewId()).contains(sql));
  }

  /** The condition of a partition, to be stored in its view or index. */
  public SqlNode syntax(long viewId) {
    return StoredSql.expression(within(viewId));
  }

  /** One of these conditions, with the meaning that the keys have in a catalog. */
  public SqlNode bound(String condition, Catalog catalog) {
    return StoredExpression.overRows(table, binding(catalog), condition);
  }

  /** The bindings of the keys on all levels as one; null if a key has none. */
  public @Nullable Binding binding(Catalog catalog) {
    List<String> keys =
        Objects.requireNonNull(table.partitioning())
            .levels()
            .flatMap(level -> level.expressions().stream())
            .toList();
    List<Binding> all =
        keys.stream().flatMap(sql -> Stream.ofNullable(catalog.binding(table.id(), sql))).toList();
    return all.size() < keys.size()
        ? null
        : new Binding(
            table.id(),
            String.join(", ", keys),
            all.stream().flatMap(each -> each.references().stream()).toList());
  }

  /** What is true for the rows of the partition of a view alone, in every session. */
  public SqlNode rowsOf(long viewId, Catalog catalog) {
    return bound(within(viewId), catalog);
  }

  /** What is true for the rows of a partition of this level alone. */
  public String of(Partition partition) {
    if (partition.values().isEmpty()) {
      return "(" + inAny() + ") IS NOT TRUE";
    }
    if (partitioning.byList()) {
      return among(key.getFirst(), partition.values());
    }
    if (partitioning.byHash()) {
      return remainder(partition.values().getFirst()) + " = " + partition.values().getLast();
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

  /** The remainder of the key's hash. A part with an operator class brings its own hash. */
  private String remainder(String modulus) {
    Set<String> hashes =
        partitioning.expressions().stream()
            .filter(HashClasses::isKey)
            .map(sql -> "(" + sql + ")")
            .collect(Collectors.toSet());
    return hashes.isEmpty()
        ? "partition_remainder(" + modulus + ", " + String.join(", ", key) + ")"
        : key.stream()
            .map(part -> hashes.contains(part) ? part : "partition_hash(" + part + ")")
            .collect(Collectors.joining(", ", "partition_hash_remainder(" + modulus + ", ", ")"));
  }

  /** Whether a new range has no key in it. */
  public String isEmpty(Partition partition) {
    return partition.to().isEmpty() ? "FALSE" : "NOT " + less(partition.values(), partition.to());
  }

  /** Whether a new bound has a key that one of the table's partitions has. */
  public String overlaps(Partition partition) {
    if (partition.values().isEmpty()) {
      return partitioning.hasDefault() ? "TRUE" : "FALSE";
    }
    if (partitioning.byHash()) {
      return partitioning.boundsNear(partition).stream()
              .anyMatch(other -> sharesRemainder(partition, other))
          ? "TRUE"
          : "FALSE";
    }
    return any(
        partitioning.boundsNear(partition).stream()
            .map(other ->
                partitioning.byList()
                    ? any(partition.values().stream().map(value -> among(value, other.values())))
                    : less(partition.values(), other.to())
                        + " AND "
                        + less(other.values(), partition.to())));
  }

  /** Of two moduli, one is a factor of the other. */
  private static boolean sharesRemainder(Partition one, Partition other) {
    int modulus =
        Math.min(
            Integer.parseInt(one.values().getFirst()), Integer.parseInt(other.values().getFirst()));
    return Integer.parseInt(one.values().getLast()) % modulus
        == Integer.parseInt(other.values().getLast()) % modulus;
  }

  private String inAny() {
    return any(partitioning.joinedBounds().stream().map(this::of));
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
  public String text(Partition partition) {
    if (partitioning.byHash()) {
      return "FOR VALUES WITH (MODULUS %s, REMAINDER %s)"
          .formatted(partition.values().getFirst(), partition.values().getLast());
    }
    String values = String.join(", ", partition.values());
    if (partition.values().isEmpty()) {
      return "DEFAULT";
    }
    return partition.to().isEmpty()
        ? "FOR VALUES IN (" + values + ")"
        : "FOR VALUES FROM (" + values + ") TO (" + String.join(", ", partition.to()) + ")";
  }

  /** The PARTITION BY clause with a blank before it. */
  public String clause() {
    return " PARTITION BY %s (%s)%s"
        .formatted(
            partitioning.byList() ? "LIST" : partitioning.byHash() ? "HASH" : "RANGE",
            String.join(", ", key),
            partitioning.widthSql() == null ? "" : " " + partitioning.widthSql());
  }
}
