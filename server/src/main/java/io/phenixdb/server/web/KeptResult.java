package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.sort.ColumnSort;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Workspace;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of one execution. Its rows are read from the statement when they are first needed, and
 * kept, so that paging, counting, sorting and exporting never run the statement again. Confined to
 * the session.
 */
final class KeptResult implements AutoCloseable {
  /** Characters after which a page ends, however few rows it has. */
  private static final int PAGE_CHARACTERS = 4 << 20;

  private final PreparedStatement statement;
  private final Result source;
  private final List<ResultColumn> columns;
  private final List<DataType> types;
  private final ZoneId zone;
  private final Workspace workspace;
  private final StatementResources resources;
  private final KeptRows asRead;
  private KeptRows shown;
  private @Nullable SortKey order;
  private boolean complete;

  /** Why the remaining rows cannot be read. The source would seem to have reached its end. */
  private @Nullable RuntimeException failure;

  private BatchCursor pages;
  private Batch batch = Batch.of(0);
  private long batchOffset;

  /** Takes over a statement and its result. */
  KeptResult(PreparedStatement statement, Result source, TransactionalSession session) {
    this.statement = statement;
    this.source = source;
    this.columns = source.columns();
    this.types = columns.stream().map(ResultColumn::type).toList();
    this.zone = session.zone();
    this.workspace = session.workspace();
    this.resources = workspace.newResources();
    this.asRead = new KeptRows(types, resources);
    this.shown = asRead;
    this.pages = shown.read();
  }

  List<FileColumn> columns() {
    return columns.stream().map(column -> new FileColumn(column.label(), column.type())).toList();
  }

  /** The session's time zone when the statement ran. */
  ZoneId zone() {
    return zone;
  }

  /** Whether the statement has ended. */
  boolean isComplete() {
    return complete;
  }

  /** Reads the remaining rows, and returns the number of all. */
  long count() {
    while (readMore()) {}
    return asRead.size();
  }

  private boolean readMore() {
    if (failure != null) {
      throw failure;
    }
    if (complete) {
      return false;
    }
    try {
      Batch next = source.next();
      complete = next == null;
      if (next == null) {
        closeSource();
      } else {
        asRead.add(next);
      }
      return !complete;
    } catch (RuntimeException e) {
      failure = e;
      closeSource();
      throw e;
    }
  }

  /** Puts all rows in an order; null is the order in which they came. */
  void sort(@Nullable SortKey wanted) {
    if (Objects.equals(wanted, order)) {
      return;
    }
    if (wanted != null && (wanted.column() < 0 || wanted.column() >= types.size())) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "the result has no column " + wanted.column());
    }
    KeptRows rows = wanted == null ? asRead : sorted(wanted);
    if (order != null) {
      shown.close();
    }
    shown = rows;
    order = wanted;
    rewind();
  }

  private KeptRows sorted(SortKey key) {
    count();
    KeptRows sorted = new KeptRows(types, resources);
    try (BatchCursor rows = asRead.read()) {
      workspace.run(context -> ColumnSort.sort(rows, types, key, context, sorted::add));
      return sorted;
    } catch (RuntimeException e) {
      sorted.close();
      throw e;
    }
  }

  /** All rows in their current order. */
  BatchCursor readAll() {
    count();
    return shown.read();
  }

  /** Writes the rows from an offset, whether more follow, and their total if it is known. */
  void writePage(long offset, int maxRows, ObjectNode out) {
    if (offset < batchOffset) {
      rewind();
    }
    ArrayNode rows = out.putArray("rows");
    long characters = 0;
    long next = offset;
    while (moveTo(next) && rows.size() < maxRows && characters < PAGE_CHARACTERS) {
      characters += ResultJson.writeRow(batch, (int) (next++ - batchOffset), zone, rows);
    }
    out.put("more", moveTo(next));
    if (complete) {
      out.put("total", asRead.size());
    }
  }

  private void rewind() {
    pages = shown.read();
    batch = Batch.of(0);
    batchOffset = 0;
  }

  /** Makes the batch that holds a row the current one; false if there is no such row. */
  private boolean moveTo(long row) {
    while (row >= batchOffset + batch.size()) {
      if (pages.next() instanceof Batch next) {
        batchOffset += batch.size();
        batch = next;
      } else if (!readMore()) {
        return false;
      }
    }
    return true;
  }

  private void closeSource() {
    try (statement) {
      source.close();
    }
  }

  @Override
  public void close() {
    try (resources;
        asRead;
        KeptRows _ = shown) {
      if (!complete && failure == null) {
        closeSource();
      }
    }
  }
}
