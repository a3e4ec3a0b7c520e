package io.phenixdb.executor.operator.json;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.json.PathRange;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The paths that a scan's filter and the operators above it read in JSONB columns. Thread-safe. */
public final class ScannedPaths {
  private final List<AccessedPaths> accesses = new ArrayList<>();
  private final List<PathBound> bounds;
  private final BitSet whole;

  /**
   * The paths of a scan.
   *
   * @param filter over the columns of the scan, or null
   * @param above the accesses of later operators
   * @param wholeAbove the columns that those read in other ways
   */
  public ScannedPaths(
      @Nullable Expression filter,
      Collection<DocumentAccess> above,
      BitSet wholeAbove,
      Function<Expression, Evaluator> compiler) {
    this.whole = (BitSet) wholeAbove.clone();
    Set<DocumentAccess> all = new LinkedHashSet<>(above);
    if (filter != null) {
      DocumentAccess.find(filter, all::add, whole::set);
    }
    all.forEach(access -> accesses.add(AccessedPaths.of(access, compiler)));
    this.bounds = PathBound.among(Operands.terms(LogicOperator.AND, filter), compiler);
  }

  /** A request for the columns of the scan, with the paths of a run. */
  public ScanRequest in(ScanRequest request, EvaluationContext context) {
    return accesses.isEmpty() ? request : request.ofPaths(requests(context));
  }

  /** The paths of a run, for each column that has any. */
  public List<PathRequest> requests(EvaluationContext context) {
    return accesses.isEmpty()
        ? List.of()
        : accesses.stream()
            .map(each -> each.access().column())
            .distinct()
            .map(column -> request(column, context))
            .toList();
  }

  private PathRequest request(int column, EvaluationContext context) {
    boolean needsDocuments = whole.get(column);
    Set<List<String>> paths = new HashSet<>();
    for (AccessedPaths each : accesses) {
      if (each.access().column() == column) {
        Set<List<String>> read = each.in(context);
        needsDocuments |= read.isEmpty();
        paths.addAll(read);
      }
    }
    List<PathRange> ranges =
        bounds.stream()
            .filter(bound -> bound.paths().access().column() == column)
            .flatMap(bound -> bound.ranges(context).stream())
            .toList();
    return new PathRequest(column, needsDocuments, paths, ranges);
  }
}
