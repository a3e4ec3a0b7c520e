package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The input of an UPDATE that does not read the large values which it keeps. A constraint or an
 * error message that needs one reads it on demand, so the rows must be used at once and not be
 * kept. Thread-safe.
 */
public final class DeferringInput {
  private final TableDefinition table;
  private final int[] ordinals;
  private final Supplier<Operator> compiler;
  private volatile @Nullable Operator compiled;

  /**
   * An input.
   *
   * @param ordinals the columns that the update keeps
   * @param compiler makes the rows, which may have anything in those columns
   */
  public DeferringInput(TableDefinition table, int[] ordinals, Supplier<Operator> compiler) {
    this.table = table;
    this.ordinals = ordinals.clone();
    this.compiler = compiler;
  }

  /** The rows; null if the table has not shown large values, so that the plain input is faster. */
  @Nullable BatchCursor open(ExecutionContext context) {
    TableReader reader = context.transaction().read(table);
    if (!reader.sharesValues()) {
      return null;
    }
    Operator rows = compiled;
    if (rows == null) {
      rows = compiler.get();
      compiled = rows;
    }
    return new Rows(rows.open(context), reader);
  }

  private final class Rows implements BatchCursor {
    private final BatchCursor input;
    private final TableReader reader;

    /** Parts of an input batch that would each fit into a batch with their values. */
    private final Queue<Batch> parts = new ArrayDeque<>();

    Rows(BatchCursor input, TableReader reader) {
      this.input = input;
      this.reader = reader;
    }

    @Override
    public @Nullable Batch next() {
      if (parts.isEmpty() && input.next() instanceof Batch batch) {
        int from = 0;
        for (long[] ids :
            reader.batches(ids(batch), batch.size(), ordinals, new ScanStatistics())) {
          parts.add(
              ids.length == batch.size() ? batch : LimitOperator.range(batch, from, ids.length));
          from += ids.length;
        }
      }
      return parts.poll() instanceof Batch part ? completed(part) : null;
    }

    private Batch completed(Batch rows) {
      Batch kept = reader.peekDeferred(ids(rows), ordinals);
      ColumnVector[] columns = rows.columns();
      for (int i = 0; i < ordinals.length; i++) {
        columns[1 + ordinals[i]] = kept.column(i);
      }
      return Batch.of(rows.size(), columns);
    }

    private static long[] ids(Batch rows) {
      return Modification.rowIds((LongColumn) rows.column(0));
    }

    @Override
    public void close() {
      input.close();
    }
  }
}
