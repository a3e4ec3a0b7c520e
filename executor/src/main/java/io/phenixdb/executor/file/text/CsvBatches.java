package io.phenixdb.executor.file.text;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import java.io.CharArrayReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of a CSV text as batches of values, made by several threads. Confined to one thread;
 * the others work only while {@link #next} does.
 *
 * <p>It reads ahead, splits the text at line ends that appear to be outside quotes, and parses the
 * pieces in parallel. A wrong split shows as a parse error, so the pieces before the first error
 * are valid. The sequential reader parses the failed piece again, and only it reports errors and
 * skips records.
 */
public final class CsvBatches implements RecordBatchSource {
  static final int PIECE_CHARACTERS = 1 << 18;
  private static final int MOST_PIECES = 32;

  /** NULLs of wide columns can take far more room than their text. */
  private static final long MOST_PIECE_BYTES = 16L * PIECE_CHARACTERS;

  /** Short texts are not worth other threads. */
  private static final int FIRST_BATCHES_ALONE = 2;

  private static final int MOST_BATCHES_ALONE = 1 << 10;

  private final CsvReader reader;
  private final RecordRules rules;
  private final List<FieldValues> fields;
  private final RecordBatches whole;
  private final ExecutionContext context;
  private final Deque<Rows> ready = new ArrayDeque<>();
  private @Nullable Rows last;
  private int batchesAlone = FIRST_BATCHES_ALONE;
  private int batchesAfterFailure = 1;

  /**
   * Few files have line ends within quotes, so quotes are counted only after a piece has failed.
   */
  private boolean countsQuotes;

  /** A batch with the line of each row. */
  private record Rows(Batch batch, long[] lines) {}

  /** A piece that was read, with lines counted from its own first one. */
  private record Piece(List<Rows> batches, long lineCount) {}

  /**
   * Batches of some columns.
   *
   * @param skipped takes records that do not fit; null when such a record is an error
   */
  public CsvBatches(
      CsvReader reader,
      RecordRules rules,
      List<FieldValues> fields,
      @Nullable SkippedRecords skipped,
      ExecutionContext context) {

    this.reader = reader;
    this.rules = rules;
    this.fields = List.copyOf(fields);
    this.whole = new RecordBatches(reader, rules, fields, skipped);
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    if (ready.isEmpty() && batchesAlone == 0 && context.parallelism() > 1 && !reader.hasEnded()) {
      readAhead();
    }
    Rows rows = ready.poll();
    last = rows;
    if (rows != null) {
      return rows.batch;
    }
    batchesAlone = Math.max(0, batchesAlone - 1);
    return whole.next();
  }

  @Override
  public long line(int row) {
    return last == null ? whole.line(row) : last.lines[row];
  }

  private void readAhead() {
    TextRecord text = reader.record();
    long room = Math.min(context.workMemoryBytes() / MOST_PIECE_BYTES, 4L * context.parallelism());
    int most = Math.clamp(room, 2, MOST_PIECES);
    text.readAhead(most * PIECE_CHARACTERS);
    int[] cuts = cuts(text.chars(), text.position, text.filled());
    @Nullable Piece[] pieces = new Piece[cuts.length - 1];
    context.inParallel(pieces.length, i -> pieces[i] = read(text.chars(), cuts[i], cuts[i + 1]));
    int taken = 0;
    for (Piece piece : pieces) {
      if (piece == null) {
        break;
      }
      for (Rows rows : piece.batches) {
        Arrays.setAll(rows.lines, row -> rows.lines[row] + text.line - 1);
        ready.add(rows);
      }
      whole.continued();
      text.position = cuts[++taken];
      text.line += piece.lineCount;
    }
    boolean failed = taken == 0 || taken < pieces.length;
    batchesAfterFailure = failed ? Math.min(2 * batchesAfterFailure, MOST_BATCHES_ALONE) : 1;
    countsQuotes |= failed;
    batchesAlone = failed ? batchesAfterFailure : 0;
  }

  /**
   * Where pieces begin, and the last one ends: behind a line end after an even number of quotes.
   */
  private int[] cuts(char[] chars, int from, int to) {
    IntStream.Builder cuts = IntStream.builder().add(from);
    char quote = countsQuotes ? reader.dialect().quote() : CsvDialect.NONE;
    int at = from;
    while (to - at > PIECE_CHARACTERS) {
      int quotes = countsQuotes ? count(chars, at, at + PIECE_CHARACTERS, quote) : 0;
      for (at += PIECE_CHARACTERS; at < to && (chars[at] != '\n' || quotes % 2 != 0); at++) {
        quotes += chars[at] == quote ? 1 : 0;
      }
      if (at < to) {
        cuts.add(++at);
      }
    }
    return cuts.build().toArray();
  }

  private static int count(char[] chars, int from, int to, char wanted) {
    int count = 0;
    for (int i = from; i < to; i++) {
      count += (chars[i] ^ wanted) - 1 >>> 31;
    }
    return count;
  }

  /** Null when it has to be read again. */
  private @Nullable Piece read(char[] chars, int from, int to) {
    List<Rows> batches = new ArrayList<>();
    long bytes = 0;
    try (CsvReader piece = reader.of(new CharArrayReader(chars, from, to - from))) {
      RecordBatches records = new RecordBatches(piece, rules, fields, null);
      for (Batch batch = records.next(); batch != null; batch = records.next()) {
        bytes += Columns.sizeBytes(batch);
        if (bytes > MOST_PIECE_BYTES) {
          return null;
        }
        long[] lines = new long[batch.size()];
        Arrays.setAll(lines, records::line);
        batches.add(new Rows(batch, lines));
      }
      return new Piece(batches, piece.record().line - 1);
    } catch (DatabaseException e) {
      return null;
    }
  }
}
