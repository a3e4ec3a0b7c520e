package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.TierStep;
import io.phenixdb.parser.ddl.TieringClause;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserUtil;
import org.jspecify.annotations.Nullable;

/** Plans the TIERING clause of a table. */
public final class TieringPlanner {
  private TieringPlanner() {}

  /** The clause over the columns of a draft. */
  public static TieringDefinition plan(TableDraft draft, TieringClause clause, DdlScope scope) {
    int column = CatalogNames.column(draft.definition(), clause.column);
    DataType type = draft.columns.get(column).type();
    switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> {}
      default ->
          throw StatementErrors.at(
              clause.column,
              SqlState.DATATYPE_MISMATCH,
              "rows are tiered by a DATE or TIMESTAMP column; \"%s\" is %s"
                  .formatted(draft.columns.get(column).name(), type));
    }
    return new TieringDefinition(
        column, steps(clause.steps()), scope.context().session().zone().getId());
  }

  /** Steps that grow in age. */
  public static List<TieringDefinition.Step> steps(List<TierStep> nodes) {
    List<TieringDefinition.Step> steps = new ArrayList<>();
    for (TierStep node : nodes) {
      TieringDefinition.Step step = step(node);
      requireOlder(node, steps.isEmpty() ? null : steps.getLast(), step);
      steps.add(step);
    }
    return steps;
  }

  /** The built-in or user-defined tier of a name; 42704 for an unknown one. */
  public static TierPlace place(SqlIdentifier name, Catalog catalog) {
    for (TierDefinition own : catalog.tiers()) {
      if (own.name().equals(CatalogNames.last(name))) {
        return own.place();
      }
    }
    return TierPlace.of(tier(name));
  }

  /** The tier of a name; 42704 for an unknown one. */
  public static Tier tier(SqlIdentifier name) {
    for (Tier tier : Tier.values()) {
      if (tier.name().equals(CatalogNames.last(name).toUpperCase(Locale.ROOT))) {
        return tier;
      }
    }
    throw StatementErrors.at(
        name,
        SqlState.UNDEFINED_OBJECT,
        "tier \"" + CatalogNames.last(name) + "\" does not exist",
        "the tiers are HOT, WARM and COLD");
  }

  /** A step with its age as the catalog has it. */
  public static TieringDefinition.Step step(TierStep node) {
    SqlIdentifier name = node.tier;
    Tier tier = name == null ? null : tier(name);
    SqlNode after = node.after;
    if (after == null) {
      return new TieringDefinition.Step(tier, 0, 0);
    }
    if (!(after instanceof SqlIntervalLiteral literal)) {
      throw StatementErrors.at(
          after, SqlState.INVALID_ARGUMENT, "the age of a tier step must be an interval literal");
    }
    SqlIntervalLiteral.IntervalValue value =
        literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    try {
      return value.getIntervalQualifier().isYearMonth()
          ? new TieringDefinition.Step(tier, SqlParserUtil.intervalToMonths(value), 0)
          : new TieringDefinition.Step(
              tier, 0, Math.multiplyExact(SqlParserUtil.intervalToMillis(value), 1_000L));
    } catch (CalciteException | ArithmeticException e) {
      throw StatementErrors.at(
          after, SqlState.INVALID_DATETIME_FORMAT, "not a valid interval: " + value);
    }
  }

  private static void requireOlder(
      TierStep node, TieringDefinition.@Nullable Step before, TieringDefinition.Step step) {
    if (step.roughMicros() < 0) {
      throw StatementErrors.at(
          node, SqlState.INVALID_ARGUMENT, "the age of a tier step must not be negative");
    }
    if (before == null) {
      return;
    }
    if (before.tier() == null) {
      throw StatementErrors.at(
          node, SqlState.INVALID_OBJECT_DEFINITION, "DELETE must be the last step of TIERING");
    }
    if (step.tier() != null && step.tier().compareTo(before.tier()) <= 0) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_OBJECT_DEFINITION,
          "rows only move to colder tiers, so " + step.tier() + " cannot follow " + before.tier());
    }
    if (step.roughMicros() <= before.roughMicros()) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_OBJECT_DEFINITION,
          "the steps of TIERING must grow in age: write AFTER with a longer interval");
    }
  }

  /**
   * Gives a table the TIERING clause and the tier policies that its parents have and it lacks.
   *
   * @return the creation of the policies
   */
  public static List<CatalogChange> inherit(
      TableDraft draft, List<TableDefinition> parents, Catalog catalog) {
    List<CatalogChange> changes = new ArrayList<>();
    TableDefinition table = draft.definition();
    Set<String> names = new HashSet<>();
    catalog.tierPolicies().stream()
        .filter(policy -> policy.tableId() == table.id())
        .forEach(policy -> names.add(policy.name()));
    for (TableDefinition parent : parents) {
      if (draft.tiering == null && parent.tiering() instanceof TieringDefinition tiering) {
        String column = parent.columns().get(tiering.column()).name();
        draft.tiering = tiering.on(table.columnOrdinal(column));
      }
      for (TierPolicy policy : catalog.tierPolicies()) {
        if (policy.tableId() == parent.id() && names.add(policy.name())) {
          changes.add(new CatalogChange.PutTierPolicy(policy.ofTable(table.id())));
        }
      }
    }
    return changes;
  }
}
