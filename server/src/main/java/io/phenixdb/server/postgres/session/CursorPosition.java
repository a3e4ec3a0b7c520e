package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where a cursor stands among its rows. It keeps the rows that it has passed, so that it can go
 * back: a SCROLL cursor all of them, one without SCROLL or NO SCROLL as long as they are few.
 * Confined to the session.
 */
final class CursorPosition {
  /** What the cursors of a connection may keep together. */
  private static final long CONNECTION_BYTES = 256L << 20;

  /** What a cursor keeps that was not declared with SCROLL. */
  private static final long UNDECLARED_BYTES = 1L << 20;

  private final Portal portal;
  private final boolean scroll;
  private final LongSupplier connectionBytes;

  /** The batches that were passed, by the number of their first row. */
  private final NavigableMap<Long, Batch> kept = new TreeMap<>();

  private boolean keeps;
  private long keptBytes;

  /** How many rows the portal has given. */
  private long read;

  /**
   * The number of the current row from 1; 0 before the first, and one more than all behind the
   * last.
   */
  private long position;

  /**
   * A position before the first row.
   *
   * @param scroll true for SCROLL, false for NO SCROLL, null for neither
   * @param connectionBytes what all cursors of the connection keep
   */
  CursorPosition(Portal portal, @Nullable Boolean scroll, LongSupplier connectionBytes) {
    this.portal = portal;
    this.scroll = Boolean.TRUE.equals(scroll);
    this.keeps = !Boolean.FALSE.equals(scroll);
    this.connectionBytes = connectionBytes;
  }

  long keptBytes() {
    return keptBytes;
  }

  /** Moves, and returns the number of rows that the writer got. */
  long fetch(CursorCommand.Direction direction, long rows, RowWriter writer) {
    return switch (direction) {
      case EACH -> step(rows, writer);
      case RELATIVE -> rows == 0 ? again(writer) : stopAt(rows, writer);
      case ABSOLUTE -> {
        if (rows < 0) {
          step(Long.MAX_VALUE, RowWriter.NOWHERE);
          yield stopAt(rows, writer);
        }
        yield rows == position ? again(writer) : stopAt(rows - position, writer);
      }
    };
  }

  private long stopAt(long offset, RowWriter writer) {
    step(offset - Long.signum(offset), RowWriter.NOWHERE);
    return step(Long.signum(offset), writer);
  }

  private long again(RowWriter writer) {
    if (position == 0 || position > read) {
      return 0;
    }
    write(position, writer);
    return 1;
  }

  private long step(long rows, RowWriter writer) {
    long count = 0;
    while (count < -rows && position > 0) {
      requireKept();
      if (--position > 0) {
        write(position, writer);
        count++;
      }
    }
    for (; count < rows && position < read; count++) {
      write(++position, writer);
    }
    if (count < rows) {
      long wanted = rows - count;
      long fetched = portal.fetchTo(keeping(writer), rows == Long.MAX_VALUE ? 0 : wanted);
      position = fetched < wanted ? read + 1 : read;
      count += fetched;
    }
    return count;
  }

  private void write(long number, RowWriter writer) {
    requireKept();
    Map.Entry<Long, Batch> batch = Objects.requireNonNull(kept.floorEntry(number));
    int row = (int) (number - batch.getKey());
    writer.rows(batch.getValue(), row, row + 1);
  }

  private void requireKept() {
    if (!keeps) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the cursor can only scan forward; declare it with SCROLL");
    }
  }

  private RowWriter keeping(RowWriter writer) {
    return new RowWriter() {
      @Override
      public void begin() {
        writer.begin();
      }

      @Override
      public void rows(Batch batch, int from, int to) {
        if (keeps && (from == 0 || kept.isEmpty())) {
          keep(read + 1 - from, batch);
        }
        read += to - from;
        writer.rows(batch, from, to);
      }

      @Override
      public void end() {
        writer.end();
      }
    };
  }

  private void keep(long firstRow, Batch batch) {
    kept.put(firstRow, batch);
    keptBytes += Columns.sizeBytes(batch);
    if (connectionBytes.getAsLong() <= CONNECTION_BYTES
        && (scroll || keptBytes <= UNDECLARED_BYTES)) {
      return;
    }
    keeps = false;
    kept.clear();
    keptBytes = 0;
    if (scroll) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the SCROLL cursors of a connection keep at most "
              + (CONNECTION_BYTES >> 20)
              + " MiB of rows; use NO SCROLL");
    }
  }
}
