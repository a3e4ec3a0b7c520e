package io.phenixdb.planner.statement.ddl.alter;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.ordered;
import static io.phenixdb.planner.syntax.Trees.star;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.unionAll;
import static io.phenixdb.planner.syntax.Trees.with;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.TierStep;
import io.phenixdb.parser.ddl.alter.AddTierPolicy;
import io.phenixdb.parser.ddl.alter.DropTierPolicy;
import io.phenixdb.parser.tier.ExplainTierPolicy;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.tiering.TierRules;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.TieringPlanner;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans ADD TIER POLICY, DROP TIER POLICY and EXPLAIN TIER POLICY. */
public record TierPolicyPlanner(DdlScope scope) {

  /** The policies of a table as the actions before have left them. */
  private Stream<TierPolicy> known(Alteration alteration) {
    Set<String> dropped = new HashSet<>();
    alteration.after.forEach(change -> {
      if (change instanceof CatalogChange.DropTierPolicy drop) {
        dropped.add(drop.name());
      }
    });
    Stream<TierPolicy> added =
        alteration.after.stream()
            .filter(CatalogChange.PutTierPolicy.class::isInstance)
            .map(change -> ((CatalogChange.PutTierPolicy) change).policy());
    return Stream.concat(
        scope.catalog().tierPolicies().stream()
            .filter(policy -> policy.tableId() == alteration.table.id())
            .filter(policy -> !dropped.contains(policy.name())),
        added);
  }

  static @Nullable TierPolicy find(Catalog catalog, TableDefinition table, String name) {
    return catalog.tierPolicies().stream()
        .filter(policy -> policy.tableId() == table.id() && policy.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Whether a table's policy is the copy of a parent's, which its own may replace. */
  private boolean isInherited(TableDefinition table, String name) {
    Catalog catalog = scope.catalog();
    return find(catalog, table, name) instanceof TierPolicy own
        && new Inheritance(catalog)
            .parents(table).stream()
                .anyMatch(parent -> catalog.tierPolicies().contains(own.ofTable(parent.id())));
  }

  void add(Alteration alteration, AddTierPolicy node) {
    String name = CatalogNames.last(node.name);
    if (isInherited(alteration.table, name)) {
      alteration.after.add(new CatalogChange.DropTierPolicy(alteration.table.id(), name));
    }
    if (known(alteration).anyMatch(policy -> policy.name().equals(name))) {
      throw StatementErrors.at(
          node.name,
          SqlState.DUPLICATE_OBJECT,
          "tier policy \"" + name + "\" of table " + alteration.table.name() + " already exists");
    }
    TierPlace target = TieringPlanner.place(node.tier, scope.catalog());
    if (target.tier() == Tier.HOT) {
      throw StatementErrors.at(
          node.tier,
          SqlState.INVALID_ARGUMENT,
          "a tier policy moves rows away from HOT, where they are written",
          "write MOVE TO WARM or MOVE TO COLD; SET TIER HOT brings rows back");
    }
    TieringDefinition.Step step =
        TieringPlanner.step(new TierStep(node.getParserPosition(), null, node.after));
    if (step.afterMonths() < 0 || step.afterMicros() < 0) {
      throw StatementErrors.at(
          node.after, SqlState.INVALID_ARGUMENT, "the time of a tier policy must not be negative");
    }
    alteration.after.add(
        new CatalogChange.PutTierPolicy(
            new TierPolicy(
                alteration.table.id(),
                name,
                target,
                step.afterMonths(),
                step.afterMicros(),
                node.ofNoAccess,
                condition(node.where, alteration.draft.definition()))));
  }

  private @Nullable String condition(@Nullable SqlNode node, TableDefinition table) {
    if (node == null) {
      return null;
    }
    String name = table.name().name();
    SqlNode bare = DdlScope.overOneRow(node, name, "a tier policy");
    String text = CanonicalText.ofExpression(bare); // before binding, which may rewrite the tree
    DataType type = scope.queries().expression(bare, table, name).type();
    if (type.kind() != TypeKind.BOOLEAN && type.kind() != TypeKind.NULL) {
      throw StatementErrors.at(
          node,
          SqlState.DATATYPE_MISMATCH,
          "the condition of a tier policy must be BOOLEAN, this one is " + type);
    }
    return text;
  }

  void drop(Alteration alteration, DropTierPolicy node) {
    String name = CatalogNames.last(node.name);
    if (known(alteration).anyMatch(policy -> policy.name().equals(name))) {
      alteration.after.add(new CatalogChange.DropTierPolicy(alteration.table.id(), name));
    } else if (node.ifExists) {
      alteration.notice("tier policy \"" + name + "\" does not exist");
    } else {
      throw undefined(node.name);
    }
  }

  private static RuntimeException undefined(SqlIdentifier name) {
    return StatementErrors.at(
        name,
        SqlState.UNDEFINED_OBJECT,
        "tier policy \"" + CatalogNames.last(name) + "\" does not exist");
  }

  /**
   * Plans EXPLAIN TIER POLICY, as a query: one row for each table that has a policy of this name.
   * Without a name it shows the placements by cost.
   */
  public PlannedStatement explain(ExplainTierPolicy statement) {
    SqlIdentifier written = statement.name;
    if (written == null) {
      return scope.queries().query(select(star()).from(name("sys", "placement")).build());
    }
    String name = CatalogNames.last(written);
    List<SqlNode> parts =
        scope.catalog().tierPolicies().stream()
            .filter(policy -> policy.name().equals(name))
            .map(this::explanation)
            .toList();
    if (parts.isEmpty()) {
      throw undefined(written);
    }
    return scope.queries().query(ordered(unionAll(parts), number(1), null));
  }

  private SqlNode explanation(TierPolicy policy) {
    TableDefinition table = Objects.requireNonNull(scope.catalog().table(policy.tableId()));
    SqlNode moved =
        new TierRules(table, List.of(policy), "t")
            .movedBy(policy)
            .item(name("t", HiddenColumns.TIER), "tier")
            .item(call("count", star()), "row_count")
            .groupBy(List.of(number(1)))
            .build();
    SqlNode rows = select(total(name("row_count"))).from(name("moved")).build();
    SqlNode explained =
        select(as(text(table.name().toString()), "table_name"))
            .item(text(policy.target().name()), "target")
            .item(rows, "row_count")
            .item(select(total(name("m", "bytes"))).from(sources(table), "m").build(), "bytes")
            .item(text(TierRules.words(policy)), "reason")
            .item(hourlySaving(table, policy), "hourly_saving")
            .item(addedMillis(policy), "added_read_millis")
            .build();
    return select(star()).from(with("moved", List.of(), moved, explained), "explained").build();
  }

  /** The tiers that rows leave. A moved row is taken to have the average size in its tier. */
  private static SqlNode sources(TableDefinition table) {
    SqlNode weighted = times(name("moved", "row_count"), cast(name("s", "bytes"), DataType.DOUBLE));
    return select(name("s", "tier"))
        .item(divided(weighted, name("s", "row_count")), "bytes")
        .from(name("sys", "tiers"), "s")
        .join(name("moved"), equal(name("moved", "tier"), name("s", "tier")))
        .where(greater(name("s", "row_count"), number(0)))
        .where(equal(name("s", "schema_name"), text(table.name().schema())))
        .where(equal(name("s", "table_name"), text(table.name().name())))
        .build();
  }

  /** What the bytes cost less in the target. Compression and requests are left out. */
  private static SqlNode hourlySaving(TableDefinition table, TierPolicy policy) {
    SqlNode price = minus(name("a", "hourly_price_per_gib"), name("b", "hourly_price_per_gib"));
    SqlNode saving = call("sum", divided(times(name("m", "bytes"), price), number(1L << 30)));
    return withPrices(
        select(call("coalesce", saving, number(0))).from(sources(table), "m"), policy);
  }

  /** How much longer the uncached read of a moved row takes, at worst. */
  private static SqlNode addedMillis(TierPolicy policy) {
    SqlNode added = call("max", minus(name("b", "read_millis"), name("a", "read_millis")));
    return withPrices(select(call("coalesce", added, number(0))).from(name("moved"), "m"), policy);
  }

  /**
   * Joins the rows {@code m} with the prices {@code a} of their tier and {@code b} of the target.
   */
  private static SqlNode withPrices(SelectBuilder rows, TierPolicy policy) {
    return rows.join(
            as(name("sys", "tier_prices"), "a"), equal(name("a", "tier"), name("m", "tier")))
        .join(
            as(name("sys", "tier_prices"), "b"),
            equal(name("b", "tier"), text(policy.target().name())))
        .build();
  }

  private static SqlNode total(SqlNode value) {
    return cast(call("coalesce", call("sum", value), number(0)), DataType.BIGINT);
  }
}
