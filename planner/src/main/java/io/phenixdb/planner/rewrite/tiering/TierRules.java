package io.phenixdb.planner.rewrite.tiering;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.or;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.truth;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The rules of one table as queries and expressions over it: policies, and the steps of TIERING.
 * Immutable.
 *
 * @param alias by which the columns are qualified
 */
public record TierRules(TableDefinition table, List<TierPolicy> policies, String alias) {

  /** The rules of a table, of which the catalog's policies may also be others. */
  public TierRules {
    policies = policies.stream().filter(policy -> policy.tableId() == table.id()).toList();
  }

  /** A query without items over the rows that a policy moves now: those in nearer tiers. */
  public SelectBuilder movedBy(TierPolicy policy) {
    TierPlace target = policy.target();
    List<String> nearer =
        Arrays.stream(Tier.values())
            .filter(tier -> tier.compareTo(target.tier()) < 0 || !target.own().isEmpty())
            .map(tier -> tier.name().toLowerCase(Locale.ROOT))
            .toList();
    SelectBuilder rows =
        select()
            .from(
                new TieredTable(
                    SqlParserPos.ZERO,
                    OnlyName.withPartitions(name(table.name())),
                    list(names(nearer))),
                alias);
    if (!target.own().isEmpty()) {
      rows.where(or(Arrays.stream(Tier.values()).map(tier -> isIn(tier.name())).toList()));
    }
    String since = policy.ofNoAccess() ? HiddenColumns.LAST_READ : HiddenColumns.WRITTEN;
    return rows.where(isOlder(since, age(policy))).where(chosen(policy));
  }

  /** The ids of the rows that a policy moves now, as a query. */
  public String rowsMovedBy(TierPolicy policy) {
    return CanonicalText.of(
        movedBy(policy).items(List.of(name(alias, HiddenColumns.ROW_ID))).build());
  }

  /** What a policy does, in words. */
  public static String words(TierPolicy policy) {
    String condition = policy.condition();
    return "policy "
        + policy.name()
        + (policy.ofNoAccess()
            ? " moves rows that nobody has read for " + age(policy).words()
            : " moves rows " + age(policy).words() + " after they were written")
        + (condition == null ? "" : " where " + condition);
  }

  /** An expression that says why a row is in its tier. */
  public SqlNode reason() {
    List<SqlNode> rules = new ArrayList<>(List.of(isIn(Tier.HOT.name())));
    List<SqlNode> reasons =
        new ArrayList<>(List.of(text("HOT: no rule has moved it since it was written")));
    TieringDefinition tiering = table.tiering();
    if (tiering != null) {
      String column = table.columns().get(tiering.column()).name();
      for (TieringDefinition.Step step : tiering.steps()) {
        if (step.tier() != null && step.tier() != Tier.HOT) {
          String tier = step.tier().name();
          TierAge age = new TierAge(step.afterMonths(), step.afterMicros());
          rules.add(and(isIn(tier), hasAge(tiering, age)));
          reasons.add(
              text(
                  tier + ": TIERING moves rows whose " + column + " is older than " + age.words()));
        }
      }
    }
    for (TierPolicy policy : policies) {
      // That a row was read since it was moved does not bring it back.
      String tier = policy.target().name();
      rules.add(and(isIn(tier), isOlder(HiddenColumns.WRITTEN, age(policy)), chosen(policy)));
      reasons.add(text(tier + ": " + words(policy)));
    }
    SqlNode otherwise =
        apply(
            FunctionOperator.JOINED,
            name(alias, HiddenColumns.TIER),
            text(": moved by hand, or by a rule that is gone"));
    return new SqlCase(SqlParserPos.ZERO, null, list(rules), list(reasons), otherwise);
  }

  private SqlNode isIn(String tier) {
    return equal(name(alias, HiddenColumns.TIER), text(tier));
  }

  private SqlNode hasAge(TieringDefinition tiering, TierAge age) {
    ColumnDefinition column = table.columns().get(tiering.column());
    return atMost(name(alias, column.name()), age.timeIn(column.type(), tiering.zoneOfMoves()));
  }

  private SqlNode isOlder(String column, TierAge age) {
    return atMost(name(alias, column), minus(call("now"), age.interval()));
  }

  private static TierAge age(TierPolicy policy) {
    return new TierAge(policy.afterMonths(), policy.afterMicros());
  }

  private SqlNode chosen(TierPolicy policy) {
    return policy.condition() == null ? truth(true) : name(alias, column(policy));
  }

  /** The name under which a query reads the condition of a policy, bound as it was defined. */
  public static String column(TierPolicy policy) {
    return "$?" + policy.name();
  }
}
