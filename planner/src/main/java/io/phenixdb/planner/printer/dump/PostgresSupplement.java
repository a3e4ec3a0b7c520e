package io.phenixdb.planner.printer.dump;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.index.vector.Distance;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What pg_dump cannot learn from pg_catalog about a table, as statements to run after its rows are
 * loaded, and warnings about the rest. pg_dump writes the text of a rule as it is, so each table
 * with a supplement shows it a rule with that text. Immutable.
 */
public record PostgresSupplement(TableDefinition table, Catalog catalog) {
  private static final int USUAL_ACCURACY_PERCENT = 95;

  /** The state for asking whether there is a supplement at all. */
  private static final DumpState UNKNOWN =
      new DumpState() {
        @Override
        public SequencePlace place(SequenceDefinition sequence) {
          return new SequencePlace(sequence.start(), false);
        }

        @Override
        public @Nullable String finalBefore(TableDefinition view) {
          return null;
        }
      };

  /**
   * Whether pg_dump must copy the rows of a materialized view, since no refresh brings them back.
   */
  public boolean isDumpedAsTable() {
    return AggregateRetention.mayHaveFinalBuckets(table, catalog);
  }

  /** Whether there is anything to add. */
  public boolean exists() {
    return !steps(UNKNOWN).isEmpty();
  }

  /** The statements with their semicolons, and the warnings as comments. */
  public String text(DumpState state) {
    return steps(state).stream()
        .map(step ->
            step.statement() == null ? "-- WARNING: " + step.warning() : step.statement() + ";")
        .collect(Collectors.joining("\n"));
  }

  private List<DumpStep> steps(DumpState state) {
    TableStatements statements = new TableStatements(table, catalog);
    DdlText text = new DdlText(catalog);
    List<String> all = new ArrayList<>(statements.period());
    if (table.continuous() != null) {
      all.add(statements.materialization(state));
    }
    if (table.versioning() instanceof SystemVersioning versioning && !declaresTimes(versioning)) {
      all.add(statements.alter("ADD SYSTEM VERSIONING" + DdlText.ages(versioning)));
    }
    for (VectorIndexDefinition index : catalog.vectorIndexesOf(table.id())) {
      if (index.targetAccuracyPercent() != USUAL_ACCURACY_PERCENT
          || index.distance() == Distance.EUCLIDEAN_SQUARED) {
        all.add("DROP INDEX " + ObjectText.name(index.name()));
        all.add(text.of(index));
      }
    }
    catalog.tiers().stream()
        .filter(tier ->
            statements.tierPolicies().stream()
                .anyMatch(policy -> policy.target().equals(tier.place())))
        .forEach(tier -> all.add(DdlText.of(tier)));
    all.addAll(statements.tenant());
    statements.tiering().forEach(all::add);
    return Stream.concat(
            omissions().stream().map(DumpStep::warning), all.stream().map(DumpStep::of))
        .toList();
  }

  private boolean declaresTimes(SystemVersioning versioning) {
    return !table.columns().get(table.ordinalOf(versioning.startColumnId())).isHidden();
  }

  private List<String> omissions() {
    List<String> omitted = new ArrayList<>();
    if (table.versioning() instanceof SystemVersioning versioning) {
      omitted.add(
          "the old row versions"
              + (declaresTimes(versioning) ? " and the SYSTEM VERSIONING of " : " of ")
              + table.name());
    }
    if (table.partitioning() instanceof Partitioning partitioning) {
      if (!partitioning.isComplete()) {
        omitted.add(
            "the PARTITION BY of " + table.name() + " (its partitions are written as views)");
      } else if (catalog.rowPolicies().security(table.id()).enabled()) {
        omitted.add(
            "the row security of the partitions of "
                + table.name()
                + " (only PhenixDB applies that of the table)");
      }
    }
    for (ColumnDefinition column : table.columns()) {
      TypeKind kind = Objects.requireNonNullElse(column.type().component(), column.type()).kind();
      if (!column.isHidden() && kind == TypeKind.TINYINT) {
        omitted.add(
            "the type TINYINT of "
                + table.name()
                + "."
                + column.name()
                + " (it is written as smallint)");
      }
    }
    return omitted.stream().map(what -> "pg_dump leaves out " + what).toList();
  }
}
