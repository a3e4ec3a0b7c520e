package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Cursors over batches that are there already, and wrappers of other cursors. */
public final class Cursors {
  private static final BatchCursor EMPTY =
      new BatchCursor() {
        @Override
        public @Nullable Batch next() {
          return null;
        }
      };

  private Cursors() {}

  /** A cursor without rows. */
  public static BatchCursor empty() {
    return EMPTY;
  }

  /** A cursor over one batch. */
  public static BatchCursor of(Batch batch) {
    return batch.size() == 0 ? EMPTY : new Single(batch);
  }

  /** A cursor over batches; empty ones are left out. */
  public static BatchCursor of(List<Batch> batches) {
    return mapping(batches, Function.identity());
  }

  /** A cursor that is opened when its first batch is read. */
  public static BatchCursor lazy(Supplier<BatchCursor> open) {
    return new BatchCursor() {
      private @Nullable BatchCursor rows;

      @Override
      public @Nullable Batch next() {
        rows = rows == null ? open.get() : rows;
        return rows.next();
      }

      @Override
      public void close() {
        Cursors.close(rows);
      }
    };
  }

  /** Closes cursors even when one fails; the first failure is thrown. */
  public static void close(@Nullable BatchCursor... cursors) {
    DatabaseException failure = null;
    for (BatchCursor cursor : cursors) {
      if (cursor != null) {
        try {
          cursor.close();
        } catch (DatabaseException e) {
          failure = failure == null ? e : failure;
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private static final class Single implements BatchCursor {
    private @Nullable Batch batch;

    Single(Batch batch) {
      this.batch = batch;
    }

    @Override
    public @Nullable Batch next() {
      Batch result = batch;
      batch = null;
      return result;
    }

    @Override
    public void close() {
      batch = null;
    }
  }

  /** The rows of a cursor; closing it also releases something else. */
  public static BatchCursor closing(BatchCursor cursor, Runnable release) {
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return cursor.next();
      }

      @Override
      public void close() {
        try {
          cursor.close();
        } finally {
          release.run();
        }
      }
    };
  }

  /** A cursor that makes a batch of each element when it is reached. Empty ones are left out. */
  public static <T> BatchCursor mapping(List<T> elements, Function<T, Batch> toBatch) {
    Iterator<T> iterator = elements.iterator();
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        while (iterator.hasNext()) {
          Batch batch = toBatch.apply(iterator.next());
          if (batch.size() > 0) {
            return batch;
          }
        }
        return null;
      }
    };
  }
}
