package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The objects that a migration creates in the target. PhenixDB has accepted every statement, in
 * this order.
 *
 * @param early the definitions that tables can depend on
 * @param late the definitions that follow the rows
 * @param leftOut each with its reason as the remark
 * @param expected the definitions that result; empty unless the planner was asked for them
 */
public record Plan(
    List<Definition> early,
    List<Table> tables,
    List<Definition> late,
    List<Definition> leftOut,
    List<Sequence> sequences,
    Schema schema,
    List<TargetCatalog.Item> expected) {

  /** Prints what maps, what changes and what is left out. */
  void print(PrintWriter out) {
    Map<String, List<String>> mapped = new LinkedHashMap<>();
    for (Table table : tables) {
      mapped.computeIfAbsent("table", _ -> new ArrayList<>()).add(table.source().toString());
      table
          .partitions()
          .forEach(part ->
              mapped
                  .computeIfAbsent("partition", _ -> new ArrayList<>())
                  .add(part.name().toString()));
      if (table.hasKey()) {
        mapped
            .computeIfAbsent("primary key", _ -> new ArrayList<>())
            .add(table.source().toString());
      }
      table.declared().stream()
          .filter(column -> !column.identity().isEmpty())
          .forEach(column ->
              mapped
                  .computeIfAbsent("identity column", _ -> new ArrayList<>())
                  .add(table.source() + "." + column.sourceName()));
    }
    definitions()
        .forEach(
            each -> mapped.computeIfAbsent(each.kind(), _ -> new ArrayList<>()).add(each.name()));
    List<String> lines = new ArrayList<>();
    mapped.forEach((kind, names) ->
        lines.add("%s (%s): %s".formatted(kind, names.size(), String.join(", ", names))));
    section(out, "maps", lines);
    section(out, "changes", changes());
    section(out, "left out", leftOut.stream().map(each -> each + ": " + each.remark()).toList());
  }

  /** Fails if a key, a check or another essential definition is left out and not excluded. */
  void requireEssentials(Set<String> excluded) {
    List<String> missing =
        leftOut.stream()
            .filter(each -> each.isEssential() && !excluded.contains(each.name()))
            // A foreign key goes with the table that it references.
            .filter(each ->
                !(each.kind().equals("foreign key") && each.remark().contains("does not exist")))
            .map(each -> "%s: %s (--exclude %s)".formatted(each, each.remark(), each.name()))
            .toList();
    if (!missing.isEmpty()) {
      throw new MigrationException(
          "the target cannot have these; exclude them to migrate without them: "
              + String.join("; ", missing));
    }
  }

  private Stream<Definition> definitions() {
    return Stream.concat(early.stream(), late.stream());
  }

  private List<String> changes() {
    List<String> lines = new ArrayList<>();
    boolean renamed = false;
    for (Table table : tables) {
      renamed |= !table.source().name().equals(table.target().name());
      for (Column column : table.declared()) {
        renamed |= !column.sourceName().equals(column.name());
        if (column.type().differs()) {
          String from = column.sourceType().isEmpty() ? "no type" : column.sourceType();
          lines.add(
              "column %s.%s: %s becomes %s"
                  .formatted(table.source(), column.sourceName(), from, column.type().sql()));
        }
      }
      if (!table.hasKey()) {
        lines.add(
            "table "
                + table.source()
                + " has no primary key: its rows are identified by all their values");
      }
    }
    if (renamed) {
      lines.add("names that need no quotes are converted to lower case");
    }
    definitions()
        .filter(each -> !each.remark().isEmpty())
        .forEach(each -> lines.add(each + ": " + each.remark()));
    lines.addAll(schema.warnings());
    return lines;
  }

  static void section(PrintWriter out, String title, List<String> lines) {
    out.println(title + (lines.isEmpty() ? ": nothing" : ":"));
    lines.forEach(line -> out.println("  " + line));
  }
}
