package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.destination.TargetCatalog.Item;
import io.phenixdb.migration.destination.TargetCatalog.Kind;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Audit;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the source's own list of tables and columns with a plan, and the plan's definitions with
 * the target's. Objects that exist only in the target are ignored, because they may replace
 * something that was left out.
 *
 * @param migration null if the target has none
 */
record SchemaComparison(Steps steps, Plan plan, @Nullable Migration migration) {
  /** The tables that the target has with all their columns. */
  List<Table> comparable() throws SQLException {
    Map<TableName, Set<String>> columns = new TargetCatalog(steps.target().control()).columns();
    return plan.tables().stream()
        .filter(table ->
            columns
                .getOrDefault(table.target(), Set.of())
                .containsAll(table.withGeneratedValues().columnNames()))
        .toList();
  }

  /** Returns a line for each difference, and prints warnings for the harmless ones. */
  List<String> run(Audit source, List<Table> comparable) throws SQLException {
    List<String> differences = new ArrayList<>();
    Set<String> known = new HashSet<>();
    plan.leftOut().stream()
        .filter(each -> each.kind().endsWith("table") || each.kind().equals("sequence"))
        .forEach(each -> known.add(each.name()));
    if (migration != null) {
      migration.drift().newTables().forEach(known::remove);
    }

    for (Table table : plan.tables()) {
      if (comparable.contains(table) || steps.target().has(table.target())) {
        known.add(table.source().toString());
        Set<String> missing = new TreeSet<>(source.columns(table));
        List<String> inTarget =
            comparable.contains(table)
                ? table.withGeneratedValues().columnNames()
                : steps.target().control().columns(table.target().sql());
        table
            .declared()
            .forEach(column -> {
              if (column.isLeftOut() || inTarget.contains(column.name())) {
                missing.remove(column.sourceName());
              } else {
                missing.add(column.sourceName());
              }
            });
        missing.forEach(name ->
            differences.add("column %s.%s: missing in the target".formatted(table.source(), name)));
      }
    }
    source.tables().stream()
        .filter(name -> !known.contains(name.toString()))
        .forEach(name -> differences.add("table " + name + ": missing in the target"));
    compareDefinitions(differences);
    return differences;
  }

  private void compareDefinitions(List<String> differences) throws SQLException {
    Set<Item> existing =
        new TargetCatalog(steps.target().control())
            .items().stream().map(Item::meaning).collect(Collectors.toSet());
    Set<String> excluded = migration == null ? steps.options().excluded() : migration.excluded();
    Set<Kind> required = required();
    for (Item item : plan.expected()) {
      if (existing.contains(item.meaning()) || excluded.contains(item.fullName())) {
        continue;
      }
      String line =
          "%s: missing or different in the target; expected %s"
              .formatted(item, Table.abbreviate(item.definition().replace('\n', ' ')));
      if (required.contains(item.kind())) {
        differences.add(line);
      } else {
        steps.warn(line);
      }
    }
  }

  /** The kinds of definitions whose differences count. */
  private Set<Kind> required() throws SQLException {
    if (migration != null && migration.status().phase().isReversed()) {
      return Set.of(); // The source keeps its own, so they are no reason to refuse a rollback.
    }
    // Another release, or the user, may have translated types and expressions differently.
    Set<Kind> kinds = EnumSet.of(Kind.UNIQUE_INDEX, Kind.ROW_SECURITY, Kind.POLICY);
    if (migration == null) {
      kinds.add(Kind.CONSTRAINT);
    } else if (!migration.state().has(MigrationState.Note.ADOPTED)) {
      kinds.addAll(List.of(Kind.CONSTRAINT, Kind.COLUMN, Kind.DEFAULT, Kind.TRIGGER));
    }
    return kinds;
  }
}
