package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.storage.column.batch.Batch;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads pieces of Parquet files, one after the other. Confined to one thread. */
final class ParquetCursor implements FileCursor {
  /**
   * Some row groups of a file.
   *
   * @param owned whether the cursor closes the file behind them
   */
  record Piece(ScannedFile file, List<RowRun> groups, boolean owned) {}

  private final Iterator<Supplier<Piece>> pieces;
  private @Nullable Piece piece;
  private Iterator<RowRun> runs = Collections.emptyIterator();
  private @Nullable RunReader run;

  /** A cursor that asks for each piece when it gets there. */
  ParquetCursor(List<Supplier<Piece>> pieces) {
    this.pieces = pieces.iterator();
  }

  @Override
  public SourceFile file() {
    return Objects.requireNonNull(piece).file().source();
  }

  @Override
  public long line(int row) {
    return 0;
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      if (piece != null && nextOf(piece.file()) instanceof Batch batch) {
        return batch;
      }
      close();
      if (!pieces.hasNext()) {
        return null;
      }
      piece = pieces.next().get();
      runs = RowRun.joined(piece.groups()).iterator();
    }
  }

  private @Nullable Batch nextOf(ScannedFile file) {
    try {
      while (true) {
        if (run != null && run.next() instanceof Batch batch) {
          return file.arranged(batch);
        }
        closeRun();
        if (!runs.hasNext()) {
          return null;
        }
        run = file.read(runs.next());
      }
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(file.source(), e);
    }
  }

  private void closeRun() throws IOException {
    RunReader ended = run;
    run = null;
    if (ended != null) {
      ended.close();
    }
  }

  @Override
  public void close() {
    Piece ended = piece;
    if (ended == null) {
      return;
    }
    piece = null;
    try (ScannedFile _ = ended.owned() ? ended.file() : null) {
      closeRun();
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(ended.file().source(), e);
    }
  }
}
