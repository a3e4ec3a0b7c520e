package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.pgm.LongIds;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The condition and the cost of a step, evaluated for the rows of its element table that a search
 * meets. Each row is evaluated once, and its cost only if it satisfies the condition.
 *
 * <p>Rows are fetched by id. Once a search has met an eighth of a large table, one scan evaluates
 * the rest, which is cheaper. An error that the values of a row cause is raised only when that row
 * is met. Confined to one thread.
 */
final class ElementRows implements AutoCloseable {
  private static final int SCAN_AT_ONE_IN = 8;

  /** A fetch from another shard takes about as long as this many local rows. */
  private static final int REMOTE_FETCH_ROWS = 256;

  /** The class of the SQLSTATEs of PL/pgSQL. */
  private static final String RAISED_BY_FUNCTION = "P0";

  private static final int UNKNOWN = -1;
  private static final int REJECTED = 0;

  /** Accepted, with a NULL cost or none. Higher states are positions in {@link #costs}. */
  private static final int NO_COST = 1;

  private final PathProgram.Step step;
  private final TableReader table;
  private final ScanStatistics statistics;
  private final ExecutionContext context;
  private final Buffer buffer;

  /** The step's columns, then the row id. */
  private final int[] columns;

  private LongIds states = new LongIds();
  private double[] costs = new double[16];
  private int costCount = NO_COST + 1;
  private long fetchedRows;
  private long scanAtRows = Batch.TARGET_ROWS;
  private @Nullable Scanned scanned;
  private long scannedBytes;

  /** One row with the values that the cost reads after the step's columns. */
  private Batch given = Batch.of(1);

  /**
   * What the scan found.
   *
   * @param accepted stands in for {@link #states} if the step has no cost
   * @param failed the rows of batches that raised an error, which are fetched when they are met;
   *     null if there are none
   */
  private record Scanned(RowIdSet accepted, @Nullable RowIdSet failed) {}

  /** The rows of a table, none of which is evaluated yet. */
  ElementRows(
      PathProgram.Step step, long tableId, ScanStatistics statistics, ExecutionContext context) {
    this.step = step;
    this.table = ElementTable.reader(ElementTable.of(tableId, context), context);
    this.statistics = statistics;
    this.context = context;
    this.buffer = new Buffer(context.memory());
    this.columns =
        IntStream.concat(
                step.columns().stream().mapToInt(Integer::intValue),
                IntStream.of(ScanRequest.ROW_ID))
            .toArray();
  }

  /** Whether the step has neither a condition nor a cost, so that no row is ever read. */
  boolean isTrivial() {
    return step.condition() == null && step.cost() == null;
  }

  /** Whether every row is evaluated, so that {@link #meet} has nothing to do. */
  boolean isComplete() {
    return isTrivial() || (scanned instanceof Scanned all && all.failed() == null);
  }

  /** Sets the outer values that the cost reads, as one row, and forgets all results. */
  void give(Batch values) {
    given = values;
    states = new LongIds();
    costCount = NO_COST + 1;
    fetchedRows = 0;
    scanned = null;
    scannedBytes = 0;
  }

  /** Evaluates those of some visible rows that are met for the first time, in batches. */
  void meet(long[] rows, int count) {
    long[] unknown = unknown(rows, count);
    if (unknown.length == 0) {
      return;
    }
    boolean remote = ShardRowIds.shard(unknown[unknown.length - 1]) > 0;
    fetchedRows += Math.max(unknown.length, remote ? REMOTE_FETCH_ROWS : 0);
    if (scanned == null && fetchedRows >= scanAtRows) {
      scanAtRows = table.estimatedRows() / SCAN_AT_ONE_IN;
      if (fetchedRows >= scanAtRows) {
        scan();
        unknown = unknown(unknown, unknown.length);
      }
    }
    for (int from = 0; from < unknown.length; from += Batch.TARGET_ROWS) {
      fetch(Arrays.copyOfRange(unknown, from, Math.min(unknown.length, from + Batch.TARGET_ROWS)));
    }
    account();
  }

  /** Whether a visible row satisfies the condition. A row that was not met is fetched alone. */
  boolean accepts(long row) {
    return evaluatedState(row) != REJECTED;
  }

  /** Whether a visible row satisfies the condition and has a cost that is not NULL. */
  boolean hasCost(long row) {
    return evaluatedState(row) > NO_COST;
  }

  /** The cost of a visible row, which may be negative; NaN unless it {@link #hasCost}. */
  double cost(long row) {
    int state = evaluatedState(row);
    return state > NO_COST ? costs[state] : Double.NaN;
  }

  private int evaluatedState(long row) {
    int state = state(row);
    if (state != UNKNOWN) {
      return state;
    }
    meet(new long[] {row}, 1);
    return state(row);
  }

  private int state(long row) {
    if (isTrivial()) {
      return NO_COST;
    }
    Scanned all = scanned;
    if (all == null || (all.failed() instanceof RowIdSet failed && failed.accepts(row))) {
      return states.get(row);
    }
    if (step.cost() != null) {
      return Math.max(REJECTED, states.get(row));
    }
    return all.accepted().accepts(row) ? NO_COST : REJECTED;
  }

  /** The rows that are not evaluated yet, each once and in ascending order. */
  private long[] unknown(long[] rows, int count) {
    long[] unknown = new long[count];
    int size = 0;
    for (int i = 0; i < count; i++) {
      if (state(rows[i]) == UNKNOWN) {
        unknown[size++] = rows[i];
      }
    }
    Arrays.sort(unknown, 0, size);
    int distinct = 0;
    for (int i = 0; i < size; i++) {
      if (distinct == 0 || unknown[i] != unknown[distinct - 1]) {
        unknown[distinct++] = unknown[i];
      }
    }
    return Arrays.copyOf(unknown, distinct);
  }

  private void fetch(long[] rows) {
    for (long[] part : table.batches(rows, rows.length, columns, statistics)) {
      context.checkCancelled();
      note(accepted(table.peek(part, part.length, columns, statistics)));
      for (long row : part) {
        states.putIfAbsent(row, REJECTED);
      }
    }
  }

  private void scan() {
    RowIdSet passed = new RowIdSet();
    RowIdSet failed = new RowIdSet();
    ScanRequest request = new ScanRequest(columns, List.of(), EnumSet.allOf(Tier.class));
    try (BatchCursor cursor = table.scan(request, statistics)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        try {
          if (step.cost() == null) {
            addIds(accepted(batch), passed);
          } else {
            note(accepted(batch));
          }
        } catch (DatabaseException e) {
          if (!e.state().isCausedByValues() && !e.state().code().startsWith(RAISED_BY_FUNCTION)) {
            throw e;
          }
          addIds(batch, failed);
        }
        account();
      }
    }
    scanned = new Scanned(passed, failed.size() == 0 ? null : failed);
    scannedBytes = passed.memoryBytes() + failed.memoryBytes();
  }

  private Batch accepted(Batch rows) {
    if (!(step.condition() instanceof Evaluator condition)) {
      return rows;
    }
    int[] positions = new int[rows.size()];
    return rows.select(positions, Selection.positions(condition, rows, positions, context));
  }

  /** Records rows as accepted, with their costs. */
  private void note(Batch rows) {
    ColumnVector values =
        rows.size() > 0 && step.cost() instanceof Evaluator cost
            ? cost.evaluate(withGiven(rows), context)
            : null;
    LongColumn ids = ids(rows);
    for (int i = 0; i < rows.size(); i++) {
      if (values == null || values.isNull(i)) {
        states.putIfAbsent(ids.get(i), NO_COST);
      } else if (states.putIfAbsent(ids.get(i), costCount) == UNKNOWN) {
        addCost(((DoubleColumn) values).get(i));
      }
    }
  }

  private Batch withGiven(Batch rows) {
    int own = step.columns().size();
    ColumnVector[] all = new ColumnVector[own + given.width()];
    Arrays.setAll(
        all, i -> i < own ? rows.column(i) : Columns.broadcast(given.column(i - own), rows.size()));
    return Batch.of(rows.size(), all);
  }

  private void addCost(double cost) {
    if (costCount == costs.length) {
      costs = Arrays.copyOf(costs, Math.multiplyExact(costCount, 2));
    }
    costs[costCount++] = cost;
  }

  private void addIds(Batch rows, RowIdSet set) {
    LongColumn ids = ids(rows);
    for (int i = 0; i < rows.size(); i++) {
      set.add(ids.get(i));
    }
  }

  private LongColumn ids(Batch rows) {
    return (LongColumn) rows.column(columns.length - 1);
  }

  private void account() {

    buffer.resize(states.memoryBytes() + 8L * costs.length + scannedBytes);
  }

  @Override
  public void close() {
    buffer.close();
  }
}
