package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.scope.TieringText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The built-in procedures behind {@link TimescaleCalls}. A hypertable is a table with a TIERING
 * clause, and a policy is a step of that clause. Parameters have TimescaleDB's names and order.
 * Confined to one call.
 */
final class TimescaleProcedures {
  static final Set<String> NAMES =
      Set.of(
          "create_hypertable",
          "add_retention_policy",
          "remove_retention_policy",
          "add_compression_policy",
          "remove_compression_policy",
          "add_columnstore_policy",
          "remove_columnstore_policy",
          "add_continuous_aggregate_policy",
          "remove_continuous_aggregate_policy",
          "refresh_continuous_aggregate",
          "drop_chunks");

  private static final TieringDefinition.Step STAYS_HOT =
      new TieringDefinition.Step(Tier.HOT, 0, 0);

  private final SqlCall call;
  private final DdlScope scope;
  private final boolean selected;
  private final String name;
  private final String tableParameter;
  private final TableDefinition table;

  /**
   * The procedures for a call.
   *
   * @param selected whether the statement is a query, which needs a result
   */
  TimescaleProcedures(SqlCall call, DdlScope scope, boolean selected) {
    this.call = call;
    this.scope = scope;
    this.selected = selected;
    this.name = call.getOperator().getName();
    this.tableParameter =
        name.contains("continuous_aggregate")
            ? "continuous_aggregate"
            : name.contains("compression") || name.contains("columnstore")
                ? "hypertable"
                : "relation";
    this.table = scope.names().table(TimescaleCalls.table(call, tableParameter));
    scope.requireOwner(table);
  }

  FunctionDefinition procedure() {
    BuiltInProcedure procedure =
        switch (name) {
          case "create_hypertable" -> createHypertable();
          case "add_retention_policy" -> addStep(null, "drop_after");
          case "add_compression_policy" -> addStep(Tier.COLD, "compress_after");
          case "add_columnstore_policy" -> addStep(Tier.COLD, "after");
          case "remove_retention_policy" -> removeStep(null);
          case "remove_compression_policy", "remove_columnstore_policy" -> removeStep(Tier.COLD);
          case "add_continuous_aggregate_policy" ->
              ofAggregate("integer", Long.toString(table.id()))
                  .parameter("start_offset", "interval", null)
                  .parameter("end_offset", "interval", null)
                  .parameter("schedule_interval", "interval", null)
                  .parameter("if_not_exists", "boolean", "FALSE")
                  .parameter("initial_start", "timestamptz", "NULL")
                  .parameter("timezone", "text", "NULL");
          case "remove_continuous_aggregate_policy" ->
              ofAggregate("boolean", "TRUE").parameter("if_exists", "boolean", "FALSE");
          case "refresh_continuous_aggregate" ->
              ofAggregate("boolean", "TRUE")
                  .parameter("window_start", "timestamptz", null)
                  .parameter("window_end", "timestamptz", null);
          case "drop_chunks" -> dropChunks();
          default -> throw new IllegalStateException(name);
        };
    return procedure.with("table", ObjectText.name(table.name())).build();
  }

  /** A procedure whose body gives its result to the variable {@code {result}}. */
  private BuiltInProcedure withResult(String template, String type) {
    BuiltInProcedure procedure = new BuiltInProcedure(name, template).with("result", name);
    if (selected) {
      procedure.output(name, type);
    }
    return procedure
        .with("result_variable", selected ? "" : name + " " + type + ";")
        .parameter(tableParameter, "text", null);
  }

  private BuiltInProcedure createHypertable() {
    SqlNode given = TimescaleCalls.argument(call, 1, "time_column_name", "dimension");
    SqlIdentifier column =
        new SqlIdentifier(
            TimescaleCalls.constant(call, given, "time column"), call.getParserPosition());
    boolean byRange =
        given instanceof SqlCall range && range.getOperator().getName().equals("by_range");
    BuiltInProcedure procedure =
        new BuiltInProcedure(name)
            .output("hypertable_id", "integer")
            .output("schema_name", "text")
            .output("table_name", "text")
            .output("created", "boolean")
            .parameter(tableParameter, "text", null)
            .parameter(byRange ? "dimension" : "time_column_name", "text", null);
    if (!byRange) {
      procedure
          .parameter("partitioning_column", "text", "NULL")
          .parameter("number_partitions", "integer", "NULL")
          .parameter("associated_schema_name", "text", "NULL")
          .parameter("associated_table_prefix", "text", "NULL")
          .parameter(
              "chunk_time_interval", typeOrElse(6, "chunk_time_interval", "interval"), "NULL");
    }
    return procedure
        .parameter("create_default_indexes", "boolean", "TRUE")
        .parameter("if_not_exists", "boolean", "FALSE")
        .parameter("migrate_data", "boolean", "FALSE")
        .with("id", Long.toString(table.id()))
        .with("schema_text", ObjectText.literal(table.name().schema()))
        .with("table_text", ObjectText.literal(table.name().name()))
        .with("exists", String.valueOf(table.tiering() != null))
        .with("column", Identifiers.quoted(column.getSimple()));
  }

  /** The type of an argument for which TimescaleDB takes several. */
  private String typeOrElse(int position, String parameter, String otherwise) {
    return TimescaleCalls.argument(call, position, parameter) instanceof SqlNode argument
            && CallPlanner.typeOf(argument, scope) instanceof DataType type
        ? type.toString()
        : otherwise;
  }

  /** The step goes between the warmer and the colder ones. A null tier stands for DELETE. */
  private BuiltInProcedure addStep(@Nullable Tier tier, String ageParameter) {
    List<TieringDefinition.Step> steps = tiering().steps();
    String warmer =
        steps.stream()
            .filter(step -> step.tier() != null && step.tier() != tier)
            .map(step -> TieringText.step(step) + ", ")
            .collect(Collectors.joining());
    TieringDefinition.Step retention = tier == null ? null : table.retention();
    return withResult("add_tier_step", "integer")
        .parameter(ageParameter, "interval", null)
        .parameter("if_not_exists", "boolean", "FALSE")
        .parameter("schedule_interval", "interval", "NULL")
        .parameter("initial_start", "timestamptz", "NULL")
        .parameter("timezone", "text", "NULL")
        .with("age", Identifiers.quoted(ageParameter))
        .with("id", Long.toString(table.id()))
        .with("exists", String.valueOf(steps.stream().anyMatch(step -> step.tier() == tier)))
        .with("policy", policy(tier))
        .with(
            "before",
            ObjectText.literal(
                "ALTER TABLE %s SET TIERING ON (%s) (%s%s AFTER "
                    .formatted(
                        ObjectText.name(table.name()),
                        Identifiers.quoted(timeColumn().name()),
                        warmer,
                        tier == null ? "DELETE" : tier)))
        .with(
            "behind",
            ObjectText.literal(retention == null ? ")" : ", " + TieringText.step(retention) + ")"));
  }

  private BuiltInProcedure removeStep(@Nullable Tier tier) {
    TieringDefinition tiering = tiering();
    List<TieringDefinition.Step> kept =
        tiering.steps().stream().filter(step -> step.tier() != tier).toList();
    List<TieringDefinition.Step> steps = kept.isEmpty() ? List.of(STAYS_HOT) : kept;
    return withResult("remove_tier_step", "boolean")
        .parameter("if_exists", "boolean", "FALSE")
        .with("exists", String.valueOf(kept.size() < tiering.steps().size()))
        .with("policy", policy(tier))
        .with(
            "clause",
            TieringText.clause(table, new TieringDefinition(tiering.column(), steps, null)));
  }

  private String policy(@Nullable Tier tier) {
    return ObjectText.literal(
        (tier == null ? "retention" : "compression") + " policy of " + table.name());
  }

  /** A DELETE would also empty the aggregates, which keep their rows in TimescaleDB. */
  private BuiltInProcedure dropChunks() {
    if (table.continuous() != null) {
      throw StatementErrors.unsupported(
          call,
          "drop_chunks of a continuous aggregate is not supported",
          "call add_retention_policy");
    }
    ColumnDefinition time = timeColumn();
    for (TableDefinition view : scope.catalog().tables().values()) {
      if (view.continuous() instanceof ContinuousAggregate aggregate
          && aggregate.sources().stream().anyMatch(source -> source.tableId() == table.id())) {
        throw StatementErrors.unsupported(
            call,
            "drop_chunks would also delete buckets of the continuous aggregate " + view.name(),
            "add_retention_policy keeps them; DELETE removes them with the rows");
      }
    }
    BuiltInProcedure procedure = withResult(name, "bigint");
    List<String> bounds = List.of("older_than", "newer_than");
    for (String bound : bounds) {
      String type = typeOrElse(1 + bounds.indexOf(bound), bound, time.type().toString());
      procedure
          .parameter(bound, type, "NULL")
          .with(bound, type.startsWith("INTERVAL") ? "now() - " + bound : bound);
    }
    return procedure
        .parameter("verbose", "boolean", "FALSE")
        .with("column", Identifiers.quoted(time.name()));
  }

  private BuiltInProcedure ofAggregate(String resultType, String result) {
    if (table.continuous() == null) {
      throw StatementErrors.at(
          call, SqlState.WRONG_OBJECT_TYPE, table.name() + " is not a continuous aggregate");
    }
    return withResult("refresh_aggregate", resultType)
        .with("value", result)
        .with("refreshes", String.valueOf(name.startsWith("refresh")));
  }

  private ColumnDefinition timeColumn() {
    return table.columns().get(tiering().column());
  }

  private TieringDefinition tiering() {
    if (table.tiering() instanceof TieringDefinition tiering) {
      return tiering;
    }
    if (table.continuous() instanceof ContinuousAggregate continuous) {
      return new TieringDefinition(
          table.ordinalOf(continuous.bucketColumnId()), List.of(STAYS_HOT), null);
    }
    throw StatementErrors.at(
        call,
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        table.name() + " is not a hypertable",
        "call create_hypertable, or give it a TIERING clause");
  }
}
