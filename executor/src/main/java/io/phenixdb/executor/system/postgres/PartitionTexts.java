package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The keys and bounds of partitions in PostgreSQL's words. Stateless. */
final class PartitionTexts {
  /** A value of a bound as it is stored. */
  private static final Pattern CONSTANT =
      Pattern.compile("CAST\\('((?:[^']++|'')*+)' AS (\\w*).*", Pattern.DOTALL);

  private static final Pattern SIMPLE = Pattern.compile("[\\w .:+-]*");

  private PartitionTexts() {}

  /** False if a text is certainly not the condition of a partition. It saves parsing that. */
  static boolean mayBound(String condition, Partition partition) {
    return partition.values().stream()
        .map(CONSTANT::matcher)
        .filter(value -> value.matches() && SIMPLE.matcher(value.group(1)).matches())
        .allMatch(value -> condition.contains("'" + value.group(1) + "'"));
  }

  /** Whether a text of the catalog is a {@link #bound}, and no expression. */
  static boolean isBound(String text) {
    return text.equals("DEFAULT") || text.startsWith("FOR VALUES ");
  }

  static String bound(PartitionTable table) {
    Partition partition = table.path().getLast();
    if (partition.isDefault()) {
      return "DEFAULT";
    } else if (table.level().byHash()) {
      return "FOR VALUES WITH (modulus %s, remainder %s)"
          .formatted(partition.values().getFirst(), partition.values().getLast());
    }
    return table.level().byList()
        ? "FOR VALUES IN " + values(partition.values())
        : "FOR VALUES FROM " + values(partition.values()) + " TO " + values(partition.to());
  }

  private static String values(List<String> stored) {
    return stored.stream().map(PartitionTexts::value).collect(Collectors.joining(", ", "(", ")"));
  }

  private static String value(String stored) {
    Matcher constant = CONSTANT.matcher(stored);
    if (!constant.matches()) {
      return stored;
    }
    String text = constant.group(1);
    boolean bare =
        switch (constant.group(2)) {
          case "BOOLEAN" -> true;
          case "INTEGER" -> !text.startsWith("-");
          case "NUMERIC", "DECIMAL" -> text.matches("\\d+\\.\\d+");
          default -> false;
        };
    return bare ? text : "'" + text + "'";
  }

  /** What follows PARTITION BY. */
  static String key(TableDefinition table, Partitioning level, ObjectNaming naming) {
    Iterator<String> expressions = level.expressions().iterator();
    StringJoiner parts =
        new StringJoiner(
            ", ", level.byList() ? "LIST (" : level.byHash() ? "HASH (" : "RANGE (", ")");
    for (int id : level.columnIds()) {
      parts.add(
          id == Partitioning.EXPRESSION
              ? DefinitionTexts.key(expressions.next(), naming)
              : SchemaNames.quoted(table.columns().get(table.ordinalOf(id)).name()));
    }
    return parts.toString();
  }
}
