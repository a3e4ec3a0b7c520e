package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A physical plan as maps and lists with the keys of PostgreSQL's EXPLAIN, which consoles draw.
 * Each operator has the type of the node that does the same work there, or is a custom scan. The
 * key {@code Operator} has its own name.
 */
public record PostgresPlan(PlanDetail detail) {
  private static final String TYPE = "Node Type";
  private static final Map<String, String> KEYS =
      Map.of("on", "Hash Cond", "condition", "Join Filter", "key", "Index Cond");

  /** The properties of a query whose run, if it had one, took some time. */
  public Map<String, Object> of(PhysicalPlan plan, long nanos) {
    Map<String, Object> query = new LinkedHashMap<>();
    query.put("Plan", node(ModifyPlan.shown(plan), null));
    if (detail.profile() != null) {
      query.put("Execution Time", millis(nanos));
    }
    return query;
  }

  private Map<String, Object> node(PhysicalPlan plan, @Nullable String relationship) {
    OperatorText text = OperatorText.of(plan);
    Map<String, Object> node = new LinkedHashMap<>();
    describe(plan, text, node);
    if (relationship != null) {
      node.put("Parent Relationship", relationship);
    }
    node.put("Parallel Aware", false);
    addFigures(plan, node);
    if (detail.verbose()) {
      node.put("Output", OperatorText.names(plan));
    }
    node.put("Operator", (text.name() + " " + text.subject()).strip());
    text.details()
        .forEach((key, value) -> {
          if (key.equals("group by")) {
            node.put("Group Key", List.of(value));
          } else {
            node.put(KEYS.getOrDefault(key, title(key)), value);
          }
        });
    if (!detail.notes(plan).remarks().isEmpty()) {
      node.put("Remarks", detail.notes(plan).remarks());
    }
    List<Object> children = children(plan);
    if (!children.isEmpty()) {
      node.put("Plans", children);
    }
    return node;
  }

  private List<Object> children(PhysicalPlan plan) {
    List<Object> children = new ArrayList<>();
    for (PhysicalPlan input : plan.inputs()) {
      children.add(
          node(
              input,
              plan instanceof PhysicalPlan.UnionAll
                  ? "Member"
                  : children.isEmpty() ? "Outer" : "Inner"));
    }
    SubqueryPlans.of(plan).forEach(subquery -> children.add(node(subquery, "InitPlan")));
    PlanText.shownFallbacks(plan, detail.profile(), detail.verbose())
        .forEach(fallback -> children.add(node(fallback, "SubPlan")));
    return children;
  }

  private void describe(PhysicalPlan plan, OperatorText text, Map<String, Object> node) {
    switch (plan) {
      case PhysicalPlan.SegmentScan scan -> ofTable(node, "Seq Scan", scan.table());
      case PhysicalPlan.IndexScan index ->
          ofIndex(
              node,
              index.scan().table(),
              Stream.concat(index.walked(), index.alternatives().stream().flatMap(List::stream))
                  .map(access -> access.index().description())
                  .distinct()
                  .collect(Collectors.joining(", ")));
      case PhysicalPlan.KeyLookup lookup ->
          ofIndex(
              node,
              lookup.table(),
              lookup.index() == null
                  ? lookup.table().keys().get(lookup.key()).name()
                  : lookup.index().description());
      case PhysicalPlan.HashJoin join -> ofJoin(node, "Hash Join", join.kind());
      case PhysicalPlan.NestedLoopJoin join -> ofJoin(node, "Nested Loop", join.kind());
      case PhysicalPlan.KeyLookupJoin join -> {
        ofTable(node, "Nested Loop", join.table());
        ofJoin(node, "Nested Loop", join.kind());
      }
      case PhysicalPlan.Apply apply -> ofJoin(node, "Nested Loop", apply.kind());
      case PhysicalPlan.Aggregate aggregate -> {
        node.put(TYPE, "Aggregate");
        node.put("Strategy", aggregate.groupBy().isEmpty() ? "Plain" : "Hashed");
      }
      case PhysicalPlan.Sort _ -> {
        node.put(TYPE, "Sort");
        node.put("Sort Key", List.of(text.subject()));
      }
      case PhysicalPlan.SetOperation operation -> {
        node.put(TYPE, "SetOp");
        node.put("Strategy", "Hashed");
        node.put("Command", text.name() + (operation.all() ? " All" : ""));
      }
      case PhysicalPlan.Filter _ -> {
        node.put(TYPE, "Result");
        node.put("Filter", text.subject());
      }
      case PhysicalPlan.TableFunction function -> {
        node.put(TYPE, "Function Scan");
        node.put("Function Name", function.function().toString().toLowerCase(Locale.ROOT));
      }
      case ModifyPlan.Lock lock -> ofTable(node, "LockRows", lock.table());
      case ModifyPlan.OfTable change -> {
        ofTable(node, "ModifyTable", change.table());
        node.put("Operation", text.name());
      }
      case PhysicalPlan.Project _ -> node.put(TYPE, "Result");
      case PhysicalPlan.Limit _ -> node.put(TYPE, "Limit");
      case PhysicalPlan.Window _ -> node.put(TYPE, "WindowAgg");
      case PhysicalPlan.UnionAll _ -> node.put(TYPE, "Append");
      case PhysicalPlan.RecursiveUnion _ -> node.put(TYPE, "Recursive Union");
      case PhysicalPlan.WorkingTable _ -> node.put(TYPE, "WorkTable Scan");
      case PhysicalPlan.Values _ -> node.put(TYPE, "Values Scan");
      case PhysicalPlan.ForeignScan _ -> {
        node.put(TYPE, "Foreign Scan");
        node.put("Relation Name", text.subject());
      }
      case ShardGather _ -> node.put(TYPE, "Gather");
      default -> {
        node.put(TYPE, "Custom Scan");
        node.put("Custom Plan Provider", text.name());
      }
    }
  }

  private void ofTable(Map<String, Object> node, String type, TableDefinition table) {
    node.put(TYPE, type);
    node.put("Relation Name", table.name().name());
    if (detail.verbose()) {
      node.put(
          "Schema",
          table.name().schema().equals(Catalog.DEFAULT_SCHEMA) ? "public" : table.name().schema());
    }
    node.put("Alias", table.name().name());
  }

  private void ofIndex(Map<String, Object> node, TableDefinition table, String index) {
    ofTable(node, "Index Scan", table);
    node.put("Index Name", index);
  }

  private static void ofJoin(Map<String, Object> node, String type, JoinKind kind) {
    node.put(TYPE, type);
    node.put("Join Type", title(kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
  }

  /** As in PostgreSQL, the measured rows and times are those of one run of the operator. */
  private void addFigures(PhysicalPlan plan, Map<String, Object> node) {
    node.put("Startup Cost", rounded(0, 2));
    node.put("Total Cost", rounded(detail.notes(plan).cost(), 2));
    node.put("Plan Rows", rounded(detail.notes(plan).estimatedRows(), 0));
    node.put("Plan Width", plan.columns().size() * Long.BYTES);
    if (detail.profile() instanceof QueryProfile profile) {
      OperatorProfile measured = profile.find(plan);
      long loops = measured == null ? 0 : Math.max(1, measured.opens());
      node.put("Actual Total Time", millis(measured == null ? 0 : measured.nanos() / loops));
      node.put("Actual Rows", measured == null ? 0 : Math.round((double) measured.rows() / loops));
      node.put("Actual Loops", loops);
    }
  }

  private static BigDecimal millis(long nanos) {
    return rounded(nanos / 1e6, 3);
  }

  /** An unknown estimate is 0. */
  private static BigDecimal rounded(double value, int digits) {
    return BigDecimal.valueOf(Double.isFinite(value) ? value : 0)
        .setScale(digits, RoundingMode.HALF_UP);
  }

  private static String title(String words) {
    return Arrays.stream(words.split(" "))
        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
        .collect(Collectors.joining(" "));
  }
}
