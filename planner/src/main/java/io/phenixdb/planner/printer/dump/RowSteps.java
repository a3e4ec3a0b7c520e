package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The steps of a dump that copy the rows of a table. Stateless. */
final class RowSteps {
  private static final String VERSIONS = "dumped_versions";

  private RowSteps() {}

  /** All versions of a table with history, the final buckets of an aggregate, or else its rows. */
  static List<DumpStep> of(TableDefinition table, Catalog catalog, DumpState state) {
    if (table.isForeign() || table.unpopulated()) {
      return List.of();
    } else if (table.versioning() != null) {
      return versions(table);
    }
    String name = ObjectText.name(table.name());
    String columns =
        names(
            table.columns().stream()
                .filter(column -> !column.isHidden() && !column.isGenerated())
                .toList());
    if (columns.isEmpty()) {
      return defaultRows(new Inheritance(catalog).only(table), name);
    }
    String rows = "SELECT " + columns + " FROM " + new Inheritance(catalog).only(table) + name;
    if (table.continuous() instanceof ContinuousAggregate continuous) {
      String finalBefore = state.finalBefore(table);
      if (finalBefore == null) {
        return List.of();
      }
      ColumnDefinition bucket = table.columns().get(table.ordinalOf(continuous.bucketColumnId()));
      rows +=
          " WHERE %s < CAST(%s AS %s)"
              .formatted(
                  Identifiers.text(bucket.name()), ObjectText.literal(finalBefore), bucket.type());
    }
    return List.of(copy(name + " (" + columns + ")", rows));
  }

  /** A table without stored columns has only a number of rows, which COPY cannot write. */
  private static List<DumpStep> defaultRows(String only, String name) {
    String loop =
        "BEGIN FOR i IN 1..(SELECT n FROM %s) LOOP INSERT INTO %s DEFAULT VALUES; END LOOP; END"
            .formatted(VERSIONS, name);
    return List.of(
        DumpStep.of("CREATE TEMPORARY TABLE " + VERSIONS + " (n INT)"),
        copy(VERSIONS, "SELECT COUNT(*) FROM " + only + name),
        DumpStep.of("DO " + ObjectText.literal(loop)),
        DumpStep.of("DROP TABLE " + VERSIONS));
  }

  /** COPY cannot write the times of versions, so they pass through a temporary table. */
  private static List<DumpStep> versions(TableDefinition table) {
    List<ColumnDefinition> columns = HistoryTable.versionColumns(table);
    StringJoiner definitions = new StringJoiner(", ");
    StringJoiner items = new StringJoiner(", ");
    for (int i = 0; i < columns.size(); i++) {
      definitions.add("c" + i + " " + columns.get(i).type());
      items.add(Identifiers.text(columns.get(i).name()) + " AS c" + i);
    }
    String name = ObjectText.name(table.name());
    List<DumpStep> steps =
        new ArrayList<>(
            List.of(
                DumpStep.of("CREATE TEMPORARY TABLE " + VERSIONS + " (" + definitions + ")"),
                copy(VERSIONS, "SELECT " + items + " FROM " + name + " FOR SYSTEM_TIME ALL"),
                DumpStep.of("INSERT HISTORY INTO " + name + " SELECT * FROM " + VERSIONS),
                DumpStep.of("DROP TABLE " + VERSIONS)));
    long since = Objects.requireNonNull(table.versioning()).recordedStart();
    if (since != SystemVersioning.ALWAYS) {
      // No version ends by then, so this only records where the complete history begins.
      steps.add(
          DumpStep.of(
              "DELETE HISTORY FROM %s BEFORE SYSTEM_TIME '%s'"
                  .formatted(name, Instant.EPOCH.plus(since, ChronoUnit.MICROS))));
    }
    return steps;
  }

  private static DumpStep copy(String target, String query) {
    return new DumpStep("COPY " + target + " FROM STDIN", "COPY (" + query + ") TO STDOUT", null);
  }

  private static String names(List<ColumnDefinition> columns) {
    return columns.stream()
        .map(column -> Identifiers.text(column.name()))
        .collect(Collectors.joining(", "));
  }
}
