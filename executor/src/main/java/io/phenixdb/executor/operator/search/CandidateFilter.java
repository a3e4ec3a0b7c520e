package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.executor.operator.scan.TierFilter;
import io.phenixdb.executor.operator.search.FilterIdentity.Asked;
import io.phenixdb.executor.operator.search.RecentFilters.Passing;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which rows of the table an index may return: those that pass the filter and live in the wanted
 * tiers. Confined to one run.
 *
 * <p>The rows that pass are known from an earlier search, or found by a key or an index where they
 * are few, or by a scan. The result of a scan is cached for the next search.
 */
public final class CandidateFilter {
  /** Share of the rows up to which an index finds them faster than a scan. */
  private static final double FEW = 0.03;

  /** The same for a filter that only compares numbers. */
  private static final double FEW_OF_NUMBERS = 0.005;

  /**
   * Share of the rows up to which a dictionary finds them faster than a search tests its
   * candidates.
   */
  private static final double SELECTIVE = 0.25;

  /** The dictionary of a larger table would not fit in the cache. */
  private static final long MAX_DICTIONARY_ROWS = 12_000_000;

  private final PhysicalPlan.FilteredSearch plan;
  private final SearchFilter filter;
  private final RowCondition condition;
  private final ExecutionContext context;
  private final boolean allTiers;

  /** The filter with the values of this run, when others may ask the same. */
  private final @Nullable Asked asked;

  private boolean comesOften;
  private boolean counted;

  /** The rows that pass, once they were wanted; not where they depend on the input row. */
  private @Nullable RowIdSet shared;

  /** Includes the rows that pass, if an index or a dictionary has given such a set. */
  private @Nullable RowIdSet superset;

  /**
   * The candidates of one run.
   *
   * @param condition the filter, put to rows
   */
  public CandidateFilter(
      PhysicalPlan.FilteredSearch plan,
      SearchFilter filter,
      RowCondition condition,
      ExecutionContext context) {
    this.plan = plan;
    this.filter = filter;
    this.condition = condition;
    this.context = context;
    this.allTiers = TierFilter.all(plan.tiers());
    FilterIdentity identity = filter.identity();
    this.asked = identity == null || !allTiers ? null : identity.asked(context);
  }

  /** Finds the partial index that has the rows that pass. */
  public CoveringIndexes indexes() {
    return filter.indexes();
  }

  RowGoal.@Nullable Joins joins() {
    return RowGoal.of(plan, context) instanceof RowGoal goal ? goal.joins() : null;
  }

  boolean passesAll() {
    return filter.condition() == null && allTiers;
  }

  boolean hasAllTiers() {
    return allTiers;
  }

  boolean hasFinder() {
    return filter.lookup() != null;
  }

  /** About the rows of the table. */
  public long tableRows() {
    return table().estimatedRows();
  }

  /**
   * Whether to evaluate the filter only on the rows that a search visits, because computing all
   * matching rows does not pay yet.
   */
  boolean areAsked() {
    if (filter.condition() == null
        || shared != null
        || superset != null
        || comesOften
        || !allTiers) {
      return false;
    }
    if (asked != null && known(asked) != null) {
      return false;
    }
    if (asked != null && !counted) {
      counted = true;
      comesOften = filter.recent().comesOften(asked, table().estimatedRows());
      if (comesOften) {
        return false;
      }
    }
    superset = filter.share().get() <= SELECTIVE ? byMembers(false) : null;
    if (superset != null && Objects.requireNonNull(filter.members()).rest() == null) {
      shared = superset;
    }
    return superset == null;
  }

  /** A set that includes the rows that pass, if one is known or cheap to find. Else null. */
  public @Nullable RowIdSet superset() {
    if (filter.condition() == null || !allTiers || condition.perInputRow()) {
      return null;
    }
    if (shared != null || comesOften || (asked != null && known(asked) != null)) {
      return rowIds(null, 0);
    }
    if (superset == null && filter.lookup() instanceof RowFinder finder && !finder.isExact()) {
      superset = found(finder);
    }
    return superset;
  }

  /** A {@link #superset}, but one from an index or a dictionary even if the rows are cached. */
  @Nullable RowIdSet looseSuperset() {
    if (superset == null && filter.condition() != null && !condition.perInputRow()) {
      superset = byMembers(false);
      if (superset == null
          && allTiers
          && filter.lookup() instanceof RowFinder finder
          && !finder.isExact()) {
        superset = found(finder);
      }
    }
    return superset == null ? superset() : superset;
  }

  /** The rows that pass if they are cached, or if that pays now. Else null. */
  @Nullable RowIdSet cached() {
    return asked != null && !areAsked() && (comesOften || known(asked) != null)
        ? rowIds(null, 0)
        : null;
  }

  /** A hash of the filter and its values. */
  public long fingerprint() {
    return filter.fingerprint().in(context);
  }

  /** Those of all searches of the database. */
  public SearchRoutes routes() {
    return filter.recent().routes();
  }

  /** Whether all visible rows of a {@link #superset} pass. */
  boolean isExactly(RowIdSet rows) {
    return rows.equals(shared);
  }

  /** Those of some rows that pass. */
  RowIdSet among(RowIdSet rows) {
    if (passesAll()) {
      return rows;
    }
    return shared == null && areFew((double) rows.size() / Math.max(1, tableRows()))
        ? tested(rows)
        : rows.intersection(Objects.requireNonNull(rowIds(null, 0)));
  }

  private boolean areFew(double share) {
    return share <= (comparesNumbers() ? FEW_OF_NUMBERS : FEW);
  }

  private RowIdSet tested(RowIdSet rows) {
    TableReader table = table();
    CandidateRows test = asked(null, 0);
    RowIdSet passing = new RowIdSet();
    long[] visible = Arrays.stream(rows.toArray()).filter(table::visible).toArray();
    for (int from = 0; from < visible.length; from += Batch.TARGET_ROWS) {
      context.checkCancelled();
      long[] some =
          Arrays.copyOfRange(visible, from, Math.min(visible.length, from + Batch.TARGET_ROWS));
      int[] positions = new int[some.length];
      int count =
          test.accepted(some, TierFilter.keep(table, plan.tiers(), some, some.length), positions);
      Arrays.stream(positions, 0, count).forEach(position -> passing.add(some[position]));
    }
    return passing;
  }

  /** See {@link BatchFilter#budget}. */
  private long budget(long tableRows) {
    if (filter.lookup() instanceof RowFinder finder && !(finder.isExact() && comparesNumbers())) {
      return finder.budget(tableRows);
    }
    return comparesNumbers() ? 100 + tableRows / 10_000 : BatchFilter.budgetOfScan(tableRows);
  }

  /** Whether a scan evaluates the filter with SIMD comparisons. */
  private boolean comparesNumbers() {
    return filter.condition() instanceof Evaluator test
        && test.narrows()
        && plan.filterColumns().stream()
            .allMatch(column ->
                column < 0 || plan.table().columns().get(column).type().layout() == Layout.LONG);
  }

  /** The share of rows that passed when this was last known. */
  FilterSelectivity passingShare() {
    return filter.share();
  }

  /** The filter for an input row, to be asked about rows that a search comes across. */
  public CandidateRows asked(@Nullable Batch input, int inputRow) {
    int[] columns = plan.filterColumns().stream().mapToInt(Integer::intValue).toArray();
    return new CandidateRows(
        table(),
        columns,
        filter.paths().requests(context),
        condition,
        input,
        inputRow,
        filter.share().get(),
        this::budget,
        context.statistics(plan));
  }

  /** The ids of the candidates for an input row, or null when every row of the table is one. */
  public @Nullable RowIdSet rowIds(@Nullable Batch input, int inputRow) {
    if (passesAll()) {
      return null;
    }
    if (condition.perInputRow()) {
      RowIdSet rows = new RowIdSet();
      scan(input, inputRow, 1, rows);
      return rows;
    }
    RowIdSet rows = shared;
    if (rows == null) {
      rows = passing();
      shared = rows;
    }
    return rows;
  }

  private RowIdSet passing() {
    Passing known = asked == null ? null : known(asked);
    if (known == null
        && filter.lookup() instanceof RowFinder finder
        && !comesOften
        && areFew(filter.share().get())) {
      return finder.isExact() ? found(finder) : tested(found(finder));
    }
    if (known == null && byMembers(true) instanceof RowIdSet rows) {
      return rows;
    }
    long version = table().version();
    if (known != null && known.version() == version) {
      return known.rows();
    }
    RowIdSet rows = known == null ? new RowIdSet() : RowIdSet.extending(known.rows());
    long next = scan(null, 0, known == null ? 1 : known.nextRowId(), rows);
    remember(new Passing(version, next, known == null ? next : known.readTo(), rows));
    return rows;
  }

  private void remember(Passing passing) {
    if (asked != null && passing.version() != TableReader.NO_VERSION) {
      filter.recent().put(asked, passing);
    }
  }

  /**
   * The rows that pass, found by a dictionary of JSON members; or null.
   *
   * @param beforeScan whether the table would be scanned otherwise, so that building one is free.
   *     If not, the conditions on other columns are left out.
   */
  private @Nullable RowIdSet byMembers(boolean beforeScan) {
    MemberFilter members = filter.members();
    long size = table().estimatedRows();
    if (members == null || !allTiers || size > MAX_DICTIONARY_ROWS) {
      return null;
    }
    try {
      if (!(members.key(plan, context) instanceof MemberDictionary.Key key)) {
        return null;
      }
      MemberDictionary dictionary = filter.recent().find(key);
      // The fewer rows pass, the more a search loses without it.
      long weighed = (long) (size * Math.min(1, filter.share().get() / SELECTIVE));
      if (dictionary == null && !beforeScan && !filter.recent().comesOften(key, weighed)) {
        return null;
      }
      dictionary = dictionary == null ? new MemberDictionary(key) : dictionary;
      filter.recent().put(key, dictionary);
      dictionary.catchUp(table(), context.statistics(plan), context);
      return byMembers(members, dictionary, beforeScan);
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return null; // The value may be of a row that is deleted, or that another condition rejects.
    }
  }

  private @Nullable RowIdSet byMembers(
      MemberFilter members, MemberDictionary dictionary, boolean exactly) {
    long covered = dictionary.coveredBelow(table());
    RowIdSet rows = covered == 0 ? null : members.rows(dictionary, context);
    if (rows == null) {
      return null;
    }
    if (exactly && members.rest() != null) {
      int[] columns = scannedColumns();
      columns[members.position()] = ScanRequest.ROW_ID; // The documents need not be read.
      RowIdSet others = new RowIdSet();
      scan(new RowCondition(plan, List.of(), members.rest(), context), columns, null, 0, 1, others);
      rows = rows.intersection(others);
    }
    long version = table().version();
    long next = scan(null, 0, covered, rows);
    if (exactly && comesOften) {
      remember(new Passing(version, next, next, rows));
    }
    return rows;
  }

  /** The columns of the filter, then the row id. */
  private int[] scannedColumns() {
    return IntStream.concat(
            plan.filterColumns().stream().mapToInt(Integer::intValue),
            IntStream.of(ScanRequest.ROW_ID))
        .toArray();
  }

  /** What is known and holds for this transaction, or null. */
  private @Nullable Passing known(Asked filterAsked) {
    Passing known = filter.recent().find(filterAsked);
    TableReader table = table();
    // An older snapshot sees rows that were gone when all were read. And once as many have come
    // since as there are, most of the ids may be of rows that are gone.
    return known == null
            || !table.isSince(known.version())
            || known.nextRowId() - known.readTo() > table.estimatedRows()
        ? null
        : known;
  }

  private TableReader table() {
    return context.transaction().read(plan.table());
  }

  private RowIdSet found(RowFinder finder) {
    RowIdSet rows = finder.find(context);
    filter.share().observe(rows.size(), table().estimatedRows());
    return rows;
  }

  /**
   * Asks the filter about the rows from a row id on, blocks apart that its ranges exclude.
   *
   * @param passing receives the ids of those that pass
   * @return a row id beyond all rows that were seen
   */
  private long scan(@Nullable Batch input, int inputRow, long firstRowId, RowIdSet passing) {
    return scan(condition, scannedColumns(), input, inputRow, firstRowId, passing);
  }

  private long scan(
      RowCondition test,
      int[] columns,
      @Nullable Batch input,
      int inputRow,
      long firstRowId,
      RowIdSet passing) {
    List<ColumnRange> ranges = SegmentScanOperator.bounds(filter.ranges(), context);
    if (ranges == null) {
      return firstRowId;
    }
    if (plan.filter() instanceof Expression.Call call
        && call.function() == LogicOperator.IS_NULL
        && call.arguments().getFirst() instanceof Expression.Column column
        && column.type().kind() == TypeKind.VECTOR
        && column.index() >= plan.inputWidth()) {
      ranges.add(ColumnRange.ofNull(plan.filterColumns().get(column.index() - plan.inputWidth())));
    }

    ScanRequest request =
        filter.paths().in(new ScanRequest(columns, ranges, plan.tiers()).from(firstRowId), context);
    long next = firstRowId;
    try (BatchCursor cursor = table().scan(request, context.statistics(plan))) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        LongColumn ids = (LongColumn) batch.column(columns.length - 1);
        next = Math.max(next, ids.get(batch.size() - 1) + 1);
        test.collect(input, inputRow, batch, ids, passing);
      }
    }
    filter.share().observe(passing.size(), table().estimatedRows());
    return next;
  }
}
