package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries that are computed first, each once, and the one that reads their rows. */
public record WithQueriesOperator(List<NamedQuery> queries, Operator last) implements Operator {
  public WithQueriesOperator {
    queries = List.copyOf(queries);
  }

  /**
   * A query whose rows are kept.
   *
   * @param name of the working table that holds them
   */
  public record NamedQuery(String name, Operator query, List<DataType> types) {
    public NamedQuery {
      types = List.copyOf(types);
    }
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    Rows rows = new Rows();
    try {
      rows.compute(context);
      return rows;
    } catch (Throwable e) {
      rows.close();
      throw e;
    }
  }

  private final class Rows implements BatchCursor {
    private final List<MaterializedRows> kept = new ArrayList<>();
    private @Nullable BatchCursor cursor;

    void compute(ExecutionContext context) {
      for (NamedQuery query : queries) {
        MaterializedRows rows = new MaterializedRows(query, query.types(), context);
        kept.add(rows);
        rows.addAll(query.query());
        context.setWorkingTable(query.name(), rows);
      }
      cursor = Gather.open(last, context);
    }

    @Override
    public @Nullable Batch next() {
      return cursor == null ? null : cursor.next();
    }

    @Override
    public void close() {
      if (cursor != null) {
        cursor.close();
        cursor = null;
      }
      kept.forEach(MaterializedRows::close);
      kept.clear();
    }
  }
}
