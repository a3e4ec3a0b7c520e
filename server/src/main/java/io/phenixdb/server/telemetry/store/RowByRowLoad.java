package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a table by INSERT ... ON CONFLICT in the open transaction, and refuses those
 * that fail. Confined to the session.
 */
final class RowByRowLoad {
  private static final int PAGE_ROWS = 512;

  private final Session session;
  private final QualifiedName table;
  private final TableRows rows;
  private final Refusals refusals;
  private final List<ColumnValues> columns;
  private Conflicts conflicts;
  private int written;
  private int unchanged;

  /** What happens to a row whose key exists. The privileges of the role decide. */
  private enum Conflicts {
    UPDATE,
    SKIP,
    /** ON CONFLICT needs the privilege SELECT, so without it the duplicate key error is caught. */
    CATCH
  }

  /** Consecutive rows that name the same columns, with the parts that they come from. */
  private record Run(
      List<ColumnValues> columns, List<List<@Nullable Object>> values, List<Integer> parts) {}

  RowByRowLoad(Session session, QualifiedName table, TableRows rows, Refusals refusals) {
    this.session = session;
    this.table = table;
    this.rows = rows;
    this.refusals = refusals;
    this.columns = rows.filledColumns();
    this.conflicts = rows.shape().holdsPoints() ? Conflicts.UPDATE : Conflicts.SKIP;
  }

  /** Writes all rows whose part has not been refused before. */
  void run() {
    BitSet skipped = new BitSet();
    for (int row = 0; row < rows.size(); row++) {
      skipped.set(row, refusals.contains(rows.part(row)));
    }
    for (int from = 0; from < rows.size(); from += PAGE_ROWS) {
      Batch page = rows.batch(from, Math.min(rows.size(), from + PAGE_ROWS), false);
      runsOf(page, from, skipped).forEach(this::write);
    }
  }

  /** How many rows were inserted or updated. */
  int written() {
    return written;
  }

  /** How many rows existed and were left as they were. */
  int unchanged() {
    return unchanged;
  }

  /** A row does not name a column whose default it needs. */
  private List<Run> runsOf(Batch page, int from, BitSet skipped) {
    List<Run> runs = new ArrayList<>();
    for (int row = 0; row < page.size(); row++) {
      if (skipped.get(from + row)) {
        continue;
      }
      List<ColumnValues> named = new ArrayList<>();
      List<@Nullable Object> values = new ArrayList<>();
      for (int i = 0; i < columns.size(); i++) {
        if (!page.column(i).isNull(row) || !columns.get(i).hasDefault()) {
          named.add(columns.get(i));
          values.add(rows.conversion().toJava(page.column(i), row));
        }
      }
      if (runs.isEmpty() || !runs.getLast().columns().equals(named)) {
        runs.add(new Run(named, new ArrayList<>(), new ArrayList<>()));
      }
      runs.getLast().values().add(values);
      runs.getLast().parts().add(rows.part(from + row));
    }
    return runs;
  }

  private void write(Run run) {
    PreparedStatement statement;
    try {
      statement = prepare(run.columns());
    } catch (DatabaseException failure) {
      DatabaseException reason = Failures.ofPoints(failure);
      run.parts().forEach(part -> refusals.add(part, reason));
      return;
    }
    try (statement) {
      if (conflicts == Conflicts.CATCH) {
        insertEach(statement, run);
        return;
      }
      int from = 0;
      while (from < run.values().size()) {
        from += writeUntilFailure(statement, run, from);
      }
    }
  }

  /** A role that may not update leaves the points that exist as they are. */
  private PreparedStatement prepare(List<ColumnValues> named) {
    try {
      return session.prepare(
          switch (conflicts) {
            case UPDATE -> Statements.upsert(table, named, rows.key());
            case SKIP -> Statements.insertNew(table, named, rows.key());
            case CATCH -> Statements.insert(table, named);
          });
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.INSUFFICIENT_PRIVILEGE
          || conflicts == Conflicts.CATCH
          || !rows.shape().holdsPoints()) {
        throw failure;
      }
      conflicts = conflicts == Conflicts.UPDATE ? Conflicts.SKIP : Conflicts.CATCH;
      return prepare(named);
    }
  }

  private void insertEach(PreparedStatement statement, Run run) {
    for (int i = 0; i < run.values().size(); i++) {
      try (Result result = statement.execute(run.values().get(i), 0, 0)) {
        count(new long[] {result.updateCount()});
      } catch (DatabaseException failure) {
        if (rows.definition() instanceof TableDefinition definition
            && PointKeys.isDuplicate(failure, definition, rows.key())) {
          unchanged++;
        } else {
          refusals.add(run.parts().get(i), Failures.ofPoints(failure));
        }
      }
    }
  }

  /** Returns how many rows are done, which includes the one that has failed. */
  private int writeUntilFailure(PreparedStatement statement, Run run, int from) {
    List<List<@Nullable Object>> rest = run.values().subList(from, run.values().size());
    try {
      count(statement.executeBatch(rest));
      return rest.size();
    } catch (BatchFailure failure) {
      DatabaseException reason = Failures.ofPoints(failure.failure());
      long[] before = failure.counts();
      count(before);
      refusals.add(run.parts().get(from + before.length), reason);
      return before.length + 1;
    }
  }

  private void count(long[] changes) {
    int changed = (int) Arrays.stream(changes).filter(count -> count > 0).count();
    written += changed;
    unchanged += changes.length - changed;
  }
}
