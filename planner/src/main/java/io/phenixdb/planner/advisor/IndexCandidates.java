package io.phenixdb.planner.advisor;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.optimizer.cost.FilterShape;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives index candidates from the filters, joins, sorts and searches of a plan. Whether one is of
 * any use is left to a hypothetical plan.
 */
public final class IndexCandidates {
  private static final int MAX_COLUMNS = 4;
  private static final int EXACT_PERCENT = 100;

  private final Set<IndexCandidate> found = new LinkedHashSet<>();

  /** Some columns of a scanned table. */
  private record Scanned(PhysicalPlan.SegmentScan scan, List<Integer> columns) {}

  private IndexCandidates() {}

  /** The candidates of a plan, those with fewer columns first. */
  public static List<IndexCandidate> of(PhysicalPlan root) {
    IndexCandidates candidates = new IndexCandidates();
    Footprint.operators(root).forEach(candidates::visit);
    return candidates.found.stream()
        .sorted(Comparator.comparingInt(candidate -> candidate.columns().size()))
        .toList();
  }

  private void visit(PhysicalPlan plan) {
    switch (plan) {
      case PhysicalPlan.SegmentScan scan -> filter(scan);
      case PhysicalPlan.IndexScan index -> filter(index.scan());
      case PhysicalPlan.HashJoin join -> {
        afterEqualities(scanned(join.left(), positions(join.leftKeys(), join.left())));
        afterEqualities(scanned(join.right(), positions(join.rightKeys(), join.right())));
      }
      case PhysicalPlan.Sort sort when sort.limit() != null ->
          afterEqualities(
              scanned(sort.input(), sort.keys().stream().map(SortKey::column).toList()));
      case PhysicalPlan.VectorSearch search when search.index() == null -> vector(search);
      default -> {}
    }
  }

  private void filter(PhysicalPlan.SegmentScan scan) {
    TableDefinition table = scan.table();
    FilterShape filter = FilterShape.of(scan);
    afterEqualities(new Scanned(scan, List.of()));
    filter.ranged().forEach(column -> afterEqualities(new Scanned(scan, List.of(column))));
    for (int column : filter.patterns()) {
      gin(table, IndexCandidate.Kind.INVERTED, column, name(table, column) + " gin_trgm_ops");
    }
    for (int column : filter.contained()) {
      gin(table, IndexCandidate.Kind.INVERTED, column, name(table, column));
    }
    filter
        .languages()
        .forEach((column, language) -> {
          String words =
              "to_tsvector(" + ObjectText.literal(language) + ", " + name(table, column) + ")";
          gin(table, IndexCandidate.Kind.TEXT, column, words);
        });
  }

  private void gin(TableDefinition table, IndexCandidate.Kind kind, int column, String key) {
    found.add(new IndexCandidate(table, kind, List.of(column), "USING gin (" + key + ")"));
  }

  /** An ordered index over the columns that a scan's filter fixes, and then some others. */
  private void afterEqualities(@Nullable Scanned scanned) {
    if (scanned == null) {
      return;
    }
    TableDefinition table = scanned.scan().table();
    List<Integer> columns =
        Stream.concat(FilterShape.of(scanned.scan()).equal().stream(), scanned.columns().stream())
            .filter(column -> column >= 0 && !table.columns().get(column).isHidden())
            .distinct()
            .limit(MAX_COLUMNS)
            .toList();
    if (!columns.isEmpty()) {
      String names =
          columns.stream()
              .map(each -> name(table, each))
              .collect(Collectors.joining(", ", "(", ")"));
      found.add(new IndexCandidate(table, IndexCandidate.Kind.ORDERED, columns, names));
    }
  }

  private void vector(PhysicalPlan.VectorSearch search) {
    if (search.limit() == null || search.accuracyPercent() == EXACT_PERCENT) {
      return;
    }
    boolean stated = search.accuracyPercent() > 0;
    found.add(
        new IndexCandidate(
            search.table(),
            stated ? IndexCandidate.Kind.VECTOR : IndexCandidate.Kind.APPROXIMATE_VECTOR,
            List.of(search.vectorColumn()),
            "(%s) DISTANCE %s%s"
                .formatted(
                    name(search.table(), search.vectorColumn()),
                    search.distance(),
                    stated ? " WITH TARGET ACCURACY " + EXACT_PERCENT : "")));
  }

  /** The table columns behind some output columns of a plan; null unless it is one scan. */
  private static @Nullable Scanned scanned(PhysicalPlan plan, List<Integer> positions) {
    if (positions.contains(-1)) {
      return null;
    }
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan ->
          new Scanned(scan, positions.stream().map(scan.tableColumns()::get).toList());
      case PhysicalPlan.IndexScan index -> scanned(index.scan(), positions);
      case ShardGather gather -> scanned(gather.input(), positions);
      case PhysicalPlan.Project project -> {
        List<Expression> picked = positions.stream().map(project.expressions()::get).toList();
        yield scanned(project.input(), positions(picked, project.input()));
      }
      default -> null;
    };
  }

  private static List<Integer> positions(List<Expression> expressions, PhysicalPlan input) {
    List<Integer> all = IntStream.range(0, input.columns().size()).boxed().toList();
    return expressions.stream().map(each -> FilterShape.column(each, all)).toList();
  }

  private static String name(TableDefinition table, int column) {
    return Identifiers.text(table.columns().get(column).name());
  }
}
