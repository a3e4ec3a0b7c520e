package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.AsofCondition;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.JoinSearch;
import io.phenixdb.planner.plan.physical.KeyConjuncts;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SkipScan;
import io.phenixdb.planner.plan.physical.Subgraph;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One operator as EXPLAIN shows it.
 *
 * @param name the operator
 * @param subject what it works on: a table, a pattern, a list of columns; may be empty
 * @param details conditions, tiers and the like in order, by name
 */
record OperatorText(String name, String subject, Map<String, String> details) {

  /** The operator on one line. */
  String line() {
    StringBuilder out = new StringBuilder(name);
    if (!subject.isEmpty()) {
      out.append(' ').append(subject);
    }
    details.forEach((key, value) -> out.append(' ').append(key).append(": ").append(value));
    return out.toString();
  }

  private static OperatorText of(String name, String subject) {
    return new OperatorText(name, subject, new LinkedHashMap<>());
  }

  private OperatorText with(String key, @Nullable String value) {
    if (value != null) {
      details.put(key, value);
    }
    return this;
  }

  static OperatorText of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan ->
          of("SegmentScan", table(scan.table()))
              .with("ranges", ranges(scan))
              .with("filter", condition(scan.filter(), names(scan)))
              .with("tiers", tiers(scan.tiers()));
      case PhysicalPlan.IndexScan index -> indexScan(index);
      case PhysicalPlan.KeyLookup lookup ->
          of(
                  "KeyLookup",
                  table(lookup.table())
                      + " by "
                      + key(lookup.table(), lookup.key(), lookup.index()))
              .with("key", ExpressionText.list(lookup.keyValues(), List.of()))
              .with("filter", condition(lookup.filter(), names(lookup)))
              .with("tiers", tiers(lookup.tiers()));
      case PhysicalPlan.KeyLookupJoin join ->
          of(
                  "KeyLookupJoin",
                  join.kind()
                      + " "
                      + table(join.table())
                      + " by "
                      + key(
                          join.table(),
                          join.key(),
                          join.range() instanceof IndexAccess range ? range.index() : join.index()))
              .with("key", ExpressionText.list(join.keyValues(), names(join.input())))
              .with(
                  "condition",
                  condition(
                      join.condition(),
                      joined(names(join.input()), columns(join.table(), join.tableColumns()))))
              .with("tiers", tiers(join.tiers()));
      case PhysicalPlan.VectorSearch search -> vectorSearch(search);
      case PhysicalPlan.TextSearch search -> textSearch(search);
      case PhysicalPlan.Expand expand -> expand(expand);
      case PhysicalPlan.PathExpand expand -> pathExpand(expand);
      case PhysicalPlan.PatternCount count ->
          of("PatternCount", count.graph().name().name() + " " + patterns(count));
      case PhysicalPlan.PatternMatch match ->
          of(
              "PatternMatch",
              match.graph().name().name() + " " + pattern(match.graph(), match.pattern()));
      case PhysicalPlan.GraphAlgorithm algorithm -> algorithm(algorithm);
      case PhysicalPlan.Changes changes -> of("Changes", changes.table().name().name());
      case PhysicalPlan.SystemScan scan -> of("SystemScan", scan.schema() + "." + scan.table());
      case PhysicalPlan.Records records -> of("Records", records.format());
      case PhysicalPlan.FileScan scan -> of("FileScan", scan.file().description());
      case PhysicalPlan.ForeignScan scan ->
          of(
                  "ForeignScan",
                  scan.query().tables().stream()
                      .map(OperatorText::table)
                      .collect(Collectors.joining(", ")))
              .with("server", scan.query().login().server().name())
              .with("remote SQL", scan.query().sql())
              .with(
                  "parameters",
                  scan.parameters().isEmpty()
                      ? null
                      : ExpressionText.list(scan.parameters(), List.of()));
      case PhysicalPlan.Values values ->
          of("Values", values.rows().size() + (values.rows().size() == 1 ? " row" : " rows"));
      case PhysicalPlan.TableFunction function ->
          of(
              "TableFunction",
              function.function()
                  + "("
                  + ExpressionText.list(function.arguments(), names(function.input()))
                  + ")"
                  + (function.withOrdinality() ? " WITH ORDINALITY" : "")
                  + (function.outer() ? " OUTER" : ""));
      case PhysicalPlan.Filter filter ->
          of("Filter", ExpressionText.of(filter.condition(), names(filter.input())));
      case PhysicalPlan.Project project -> of("Project", projection(project));
      case PhysicalPlan.HashJoin join -> hashJoin(join);
      case PhysicalPlan.AsofJoin join -> asofJoin(join);
      case PhysicalPlan.NestedLoopJoin join ->
          of("NestedLoopJoin", join.kind().name())
              .with(
                  "condition",
                  condition(join.condition(), joined(names(join.left()), names(join.right()))))
              .with(
                  "search",
                  switch (join.search()) {
                    case null -> null;
                    case JoinSearch.Range range -> "range index";
                    case JoinSearch.AnyKey any -> "hash table per key";
                  });
      case PhysicalPlan.Aggregate aggregate -> aggregate(aggregate);
      case PhysicalPlan.Window window ->
          of("Window", WindowText.functions(window))
              .with("partition by", WindowText.partitioning(window))
              .with("order by", ExpressionText.keys(window.orderBy(), names(window.input())));
      case PhysicalPlan.Sort sort ->
          of("Sort", ExpressionText.keys(sort.keys(), names(sort.input())))
              .with("limit", condition(sort.limit(), List.of()))
              .with("offset", condition(sort.offset(), List.of()));
      case PhysicalPlan.Limit limit ->
          of("Limit", limit.limit() == null ? "" : ExpressionText.of(limit.limit(), List.of()))
              .with("offset", condition(limit.offset(), List.of()));
      case PhysicalPlan.UnionAll union -> of("UnionAll", "");
      case PhysicalPlan.RecursiveUnion union ->
          of("RecursiveUnion", union.name() + (union.distinct() ? " distinct" : ""));
      case PhysicalPlan.WorkingTable table -> of("WorkingTable", table.name());
      case PhysicalPlan.WithQueries with -> of("With", named(with.queries()));
      case PhysicalPlan.SetOperation operation ->
          of(operation.intersect() ? "Intersect" : "Except", operation.all() ? "ALL" : "DISTINCT");
      case PhysicalPlan.Apply apply -> of("Apply", apply.kind().name());
      case AdaptivePlan.Guard guard -> of("Guard", ExpressionText.of(guard.condition(), List.of()));
      case AdaptivePlan.ParameterizedJoin join -> of("ParameterizedJoin", join.name());
      case AdaptivePlan.IncrementalTopN top ->
          of("IncrementalTopN", ExpressionText.keys(top.keys(), names(top)))
              .with("limit", condition(top.limit(), List.of()))
              .with("offset", condition(top.offset(), List.of()))
              .with(
                  "sources",
                  String.join(
                      ", ", top.sources().stream().map(AdaptivePlan.OrderedSource::name).toList()));
      case ShardGather gather ->
          of("Gather", "")
              .with(
                  "values",
                  gather.values().isEmpty()
                      ? null
                      : ExpressionText.list(gather.values(), List.of()));
      case ModifyPlan.Insert insert -> insert(insert);
      case ModifyPlan.Update update -> modify("Update", update);
      case ModifyPlan.Lock lock ->
          of(
              "Lock",
              lock.joined().stream().map(OperatorText::table).collect(Collectors.joining(", ")));
      case ModifyPlan.Delete delete -> modify("Delete", delete);
      case ModifyPlan.Merge merge -> modify("Merge", merge);
      case ModifyPlan.WithModifications all -> of("With", named(all.parts()));
    };
  }

  private static String named(List<PhysicalPlan.NamedQuery> parts) {
    return parts.stream().map(PhysicalPlan.NamedQuery::name).collect(Collectors.joining(", "));
  }

  private static OperatorText vectorSearch(PhysicalPlan.VectorSearch search) {
    StringBuilder subject = new StringBuilder(table(search.table()));
    if (search.index() != null) {
      subject
          .append(" using ")
          .append(search.index().method())
          .append(' ')
          .append(index(search.index(), search));
    } else {
      subject.append(" by exact scan");
    }
    subject.append(" (").append(search.distance());
    if (search.limit() != null) {
      subject.append(", k=").append(ExpressionText.of(search.limit(), List.of()));
      if (search.offset() != null) {
        subject.append(" + ").append(ExpressionText.of(search.offset(), List.of()));
      }
    }
    if (search.radius() != null) {
      subject
          .append(search.radiusInclusive() ? ", distance <= " : ", distance < ")
          .append(ExpressionText.of(search.radius(), List.of()));
    }
    if (search.index() != null && search.limit() != null) {
      int accuracy =
          search.accuracyPercent() == 0
              ? search.index().targetAccuracyPercent()
              : search.accuracyPercent();
      subject.append(", accuracy ").append(accuracy);
    }
    subject.append(')');
    List<String> input = names(search.input());
    return of("VectorSearch", subject.toString())
        .with("query", ExpressionText.of(search.query(), input))
        .with(
            "filter",
            condition(
                search.filter(), joined(input, columns(search.table(), search.filterColumns()))))
        .with("tiers", tiers(search.tiers()));
  }

  private static String index(SearchIndexDefinition index, PhysicalPlan.FilteredSearch search) {
    KeyConjuncts constants = KeyConjuncts.ofConstants(search.table());
    return index.predicate() instanceof IndexPredicate predicate
            && !predicate.isImpliedBy(constants.terms(search.filterAccess().keyConjuncts()))
        ? "index chosen at run time"
        : "index " + index.name().name();
  }

  private static OperatorText textSearch(PhysicalPlan.TextSearch search) {
    OperatorText queries =
        search.combination() instanceof MatchCombination several
            ? of("TextSearch", table(search.table()))
                .with("rows", new CombinationText(several).rows())
                .with("score", new CombinationText(several).score())
            : of("TextSearch", table(search.table()) + " using " + index(search.index(), search))
                .with("query", ExpressionText.of(search.query().text(), List.of()))
                .with("typos", search.query().typos() ? "yes" : null)
                .with("synonyms", condition(search.query().synonyms(), List.of()));
    return queries
        .with("best", condition(search.limit(), List.of()))
        .with("offset", condition(search.offset(), List.of()))
        .with("filter", condition(search.filter(), columns(search.table(), search.filterColumns())))
        .with("tiers", tiers(search.tiers()));
  }

  private static OperatorText expand(PhysicalPlan.Expand expand) {
    String edge = expand.graph().edgeTables().get(expand.edgeTable()).alias();
    List<String> input = names(expand.input());
    return of(
            "Expand",
            expand.graph().name().name()
                + (expand.outgoing() ? " -[" + edge + "]->" : " <-[" + edge + "]-"))
        .with("vertex", ExpressionText.list(expand.vertexKey(), input))
        .with(
            "other vertex",
            expand.farKey() instanceof List<Integer> key
                ? String.join(", ", key.stream().map(input::get).toList())
                : null)
        .with(
            "condition",
            condition(
                expand.condition(), joined(input, columns(expand.table(), expand.tableColumns()))));
  }

  /** The edges of a pattern, its vertices numbered from 1. */
  private static String patterns(PhysicalPlan.PatternCount count) {
    return count.patterns().stream()
        .map(pattern -> pattern(count.graph(), pattern))
        .collect(java.util.stream.Collectors.joining("; "));
  }

  private static String pattern(
      PropertyGraphDefinition graph, PhysicalPlan.MatchedPattern pattern) {
    return pattern.edges().stream()
        .map(edge ->
            "("
                + (edge.source() + 1)
                + ")-["
                + graph.edgeTables().get(edge.edgeTable()).alias()
                + "]->("
                + (edge.destination() + 1)
                + ")")
        .collect(java.util.stream.Collectors.joining(", "));
  }

  private static OperatorText pathExpand(PhysicalPlan.PathExpand expand) {
    PropertyGraphDefinition graph = expand.graph();
    PathSpecification path = expand.path();
    String edges =
        path.steps().stream()
            .map(step -> graph.edgeTables().get(step.table()).alias())
            .distinct()
            .collect(Collectors.joining("|"));
    StringBuilder subject = new StringBuilder(graph.name().name()).append(' ');
    subject.append(path.direction() == EdgeFilter.Direction.IN ? "<-[" : "-[").append(edges);
    subject.append(path.direction() == EdgeFilter.Direction.OUT ? "]->" : "]-");
    subject.append('{').append(path.minHops()).append(',');
    if (path.maxHops() != PathSearch.UNBOUNDED) {
      subject.append(path.maxHops());
    }
    subject.append('}');
    if (path.selector() != PathSearch.Selector.ALL) {
      subject.append(' ').append(path.selector().name().replace('_', ' '));
      boolean counted =
          path.selector() == PathSearch.Selector.ANY_K
              || path.selector() == PathSearch.Selector.SHORTEST_K
              || path.selector() == PathSearch.Selector.CHEAPEST_K;
      if (counted) {
        subject.setLength(subject.length() - 1);
        subject.append(path.count());
      }
    }
    if (path.mode() != PathSearch.Mode.WALK) {
      subject.append(' ').append(path.mode());
    }
    List<String> input = names(expand.input());
    String conditions =
        path.steps().stream()
            .filter(step -> step.condition() != null)
            .map(step ->
                ExpressionText.of(
                    java.util.Objects.requireNonNull(step.condition()),
                    step.columns().stream()
                        .map(c -> graph.edgeTables().get(step.table()).alias() + "." + c)
                        .toList()))
            .collect(Collectors.joining("; "));
    return of("PathExpand", subject.toString())
        .with(expand.reverse() ? "to" : "from", ExpressionText.list(expand.vertexKey(), input))
        .with(
            expand.reverse() ? "from" : "to",
            expand.destinationKey() == null
                ? null
                : ExpressionText.list(expand.destinationKey(), input))
        .with("edges", conditions.isEmpty() ? null : conditions);
  }

  private static OperatorText algorithm(PhysicalPlan.GraphAlgorithm algorithm) {
    PropertyGraphDefinition graph = algorithm.graph();
    Subgraph part = algorithm.elements();
    Subgraph whole = Subgraph.whole(graph);
    return of(
            "GraphAlgorithm",
            algorithm.function() + " " + graph.name().name() + arguments(algorithm.arguments()))
        .with(
            "vertices",
            part.vertices().equals(whole.vertices())
                ? null
                : steps(part.vertices(), table -> graph.vertexTables().get(table).alias()))
        .with(
            "edges",
            part.edges().equals(whole.edges())
                ? null
                : steps(part.edges(), table -> graph.edgeTables().get(table).alias()));
  }

  private static String steps(List<PathSpecification.Step> steps, IntFunction<String> alias) {
    return steps.stream()
        .map(step ->
            alias.apply(step.table())
                + (step.condition() == null ? "" : " filtered")
                + (step.cost() == null ? "" : " weighted"))
        .collect(Collectors.joining(", "));
  }

  private static String arguments(Map<String, Expression> arguments) {
    return arguments.keySet().stream()
        .sorted()
        .filter(name -> !name.equals("GRAPH"))
        .map(name ->
            name
                + " => "
                + ExpressionText.of(
                    java.util.Objects.requireNonNull(arguments.get(name)), List.of()))
        .collect(Collectors.joining(", ", " (", ")"));
  }

  private static String projection(PhysicalPlan.Project project) {
    List<String> input = names(project.input());
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < project.expressions().size(); i++) {
      String text = ExpressionText.of(project.expressions().get(i), input);
      String name = project.columns().get(i).name();
      parts.add(text.equals(name) ? text : text + " AS " + name);
    }
    return String.join(", ", parts);
  }

  private static OperatorText asofJoin(PhysicalPlan.AsofJoin join) {
    List<String> left = names(join.left());
    List<String> right = names(join.right());
    String comparison = (join.before() ? ">" : "<") + (join.orEqual() ? "=" : "");
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < join.leftKeys().size(); i++) {
      keys.add(
          ExpressionText.of(join.leftKeys().get(i), left)
              + " = "
              + ExpressionText.of(join.rightKeys().get(i), right));
    }
    AsofCondition further = join.condition();
    return of("AsofJoin", join.kind().name())
        .with(
            "match",
            ExpressionText.of(join.leftMoment(), left)
                + " "
                + comparison
                + " "
                + ExpressionText.of(join.rightMoment(), right))
        .with("on", String.join(", ", keys))
        .with("condition", further == null ? "" : condition(further.whole(), joined(left, right)));
  }

  private static OperatorText hashJoin(PhysicalPlan.HashJoin join) {
    List<String> left = names(join.left());
    List<String> right = names(join.right());
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < join.leftKeys().size(); i++) {
      keys.add(
          ExpressionText.of(join.leftKeys().get(i), left)
              + (join.nullSafe().get(i) ? " IS NOT DISTINCT FROM " : " = ")
              + ExpressionText.of(join.rightKeys().get(i), right));
    }
    return of("HashJoin", join.kind().name())
        .with("on", String.join(" AND ", keys))
        .with("condition", condition(join.condition(), joined(left, right)));
  }

  private static OperatorText aggregate(PhysicalPlan.Aggregate aggregate) {
    List<String> input = names(aggregate.input());
    List<String> groups = aggregate.groupBy().stream().map(input::get).toList();
    String calls =
        aggregate.calls().stream()
            .map(call -> ExpressionText.of(call, input))
            .collect(Collectors.joining(", "));
    OperatorText text = of("Aggregate", calls);
    text.with("group by", groups.isEmpty() ? null : String.join(", ", groups));
    boolean plain =
        aggregate.groupingSets().size() == 1
            && aggregate.groupingSets().getFirst().size() == aggregate.groupBy().size();
    if (!plain) {
      text.with(
          "grouping sets",
          aggregate.groupingSets().stream()
              .map(set -> set.stream().map(groups::get).collect(Collectors.joining(", ", "(", ")")))
              .collect(Collectors.joining(", ")));
    }
    return text;
  }

  private static OperatorText insert(ModifyPlan.Insert insert) {
    OperatorText text = modify("Insert", insert);
    ModifyPlan.OnConflict conflict = insert.onConflict();
    if (conflict == null) {
      return text;
    }
    String target =
        conflict.key() < 0 ? "any key" : insert.table().keys().get(conflict.key()).name();
    return text.with(
        "on conflict", target + (conflict.update() == null ? " do nothing" : " do update"));
  }

  private static OperatorText modify(String name, ModifyPlan.OfTable plan) {
    OperatorText text = of(name, table(plan.table()));
    if (!plan.checks().isEmpty()) {
      text.with(
          "checks",
          plan.checks().stream().map(ModifyPlan.Check::name).collect(Collectors.joining(", ")));
    }
    if (!plan.returning().isEmpty()) {
      List<String> columns = plan.table().columns().stream().map(c -> c.name()).toList();
      text.with("returning", ExpressionText.list(plan.returning(), columns));
    }
    return text;
  }

  private static String table(TableDefinition table) {
    String schema = table.name().schema();
    return schema.equals("main") ? table.name().name() : table.name().toString();
  }

  private static OperatorText indexScan(PhysicalPlan.IndexScan index) {
    PhysicalPlan.SegmentScan scan = index.scan();
    IndexOrder order = index.order();
    Set<String> ways = new LinkedHashSet<>();
    index.walked().forEach(access -> ways.add(key(scan.table(), -1, access.index())));
    for (List<IndexAccess> union : index.alternatives()) {
      ways.add(
          union.stream()
              .map(access -> key(scan.table(), -1, access.index()))
              .distinct()
              .collect(Collectors.joining(" and ")));
    }
    return of("IndexScan", table(scan.table()) + " by " + String.join(" or ", ways))
        .with("order", order == null ? null : ExpressionText.keys(order.keys(), names(scan)))
        .with("skip", index.skip() instanceof SkipScan skip ? skip(scan.table(), skip) : null)
        .with("filter", condition(scan.filter(), names(scan)))
        .with("tiers", tiers(scan.tiers()));
  }

  private static String skip(TableDefinition table, SkipScan skip) {
    List<String> columns =
        skip.access().index().columns().stream()
            .map(column -> PartialIndexKeys.title(table, column))
            .toList();
    String rows =
        skip.ends().isEmpty()
            ? "any row"
            : skip.ends().stream()
                .map(end -> end.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" and ", "the ", " " + columns.get(skip.width())));
    return "to "
        + rows
        + (skip.width() == 0
            ? ""
            : " of each " + String.join(", ", columns.subList(0, skip.width())));
  }

  private static String key(TableDefinition table, int key, @Nullable LookupIndex index) {
    String name = index == null ? table.keys().get(key).name() : index.description();
    List<Integer> columns = index == null ? table.keys().get(key).columns() : index.columns();
    return columns.stream()
        .map(column -> PartialIndexKeys.title(table, column))
        .collect(Collectors.joining(", ", name + " (", ")"));
  }

  private static @Nullable String ranges(PhysicalPlan.SegmentScan scan) {
    if (scan.ranges().isEmpty()) {
      return null;
    }
    return scan.ranges().stream()
        .map(range -> {
          if (range.column() < 0) {
            return "new rows";
          }
          String name = PartialIndexKeys.title(scan.table(), range.column());
          if (range.spans() != null) {
            return "stale spans of " + name;
          }
          String lower =
              range.lower() == null ? "" : ExpressionText.of(range.lower(), List.of()) + " <= ";
          String upper =
              range.upper() == null ? "" : " <= " + ExpressionText.of(range.upper(), List.of());
          return lower + name + upper;
        })
        .collect(Collectors.joining(", "));
  }

  private static @Nullable String condition(@Nullable Expression condition, List<String> names) {
    return condition == null ? null : ExpressionText.of(condition, names);
  }

  private static @Nullable String tiers(Set<Tier> tiers) {
    return tiers.size() == Tier.values().length
        ? null
        : new TreeSet<>(tiers).stream().map(Tier::name).collect(Collectors.joining(", "));
  }

  static List<String> names(PhysicalPlan plan) {
    return plan.columns().stream().map(PlanColumn::name).toList();
  }

  private static List<String> columns(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream()
        .map(ordinal ->
            switch (ordinal) {
              case ScanRequest.ROW_ID -> "row_id";
              case ScanRequest.TIER -> "tier";
              case ScanRequest.WRITTEN -> "last_written";
              case ScanRequest.LAST_READ -> "last_read";
              default -> PartialIndexKeys.title(table, ordinal);
            })
        .toList();
  }

  private static List<String> joined(List<String> left, List<String> right) {
    return Stream.concat(left.stream(), right.stream()).toList();
  }
}
