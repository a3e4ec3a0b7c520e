package io.phenixdb.arrow.flight;

import io.grpc.Context;
import io.phenixdb.arrow.format.ArrowMemory;
import io.phenixdb.arrow.format.ArrowValues;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/** The record batches that a client sends in a DoPut call, as rows. Confined to one thread. */
final class Upload {
  private static final long POLL_MILLIS = 100;

  private final FlightStream stream;
  private final ExecutorService threads;
  private final Duration patience;
  private int position;
  private int rowCount;

  /**
   * An upload.
   *
   * @param threads wait for the stream, whose own waits have no time limit
   * @param patience how long the client may send nothing
   */
  Upload(FlightStream stream, ExecutorService threads, Duration patience) {
    this.stream = stream;
    this.threads = threads;
    this.patience = patience;
  }

  /** Waits until the client has sent its command. */
  void awaitCommand() {
    var _ = await(stream::getDescriptor);
  }

  /** The fields of the rows. It reads ahead, because dictionaries follow the schema. */
  List<Field> fields() {
    if (!load() && !stream.hasRoot()) {
      throw new DatabaseException(SqlState.PROTOCOL_VIOLATION, "the client has sent no schema");
    }
    return stream.getSchema().getFields();
  }

  DictionaryProvider dictionaries() {
    return stream.getDictionaryProvider();
  }

  /** The next rows; none at the end. */
  List<List<@Nullable Object>> next() {
    if (!load()) {
      return List.of();
    }
    int from = position;
    position += Math.min(rowCount - from, Batch.TARGET_ROWS);
    try {
      return ArrowValues.rows(stream.getRoot(), dictionaries(), from, position);
    } catch (IndexOutOfBoundsException | ArithmeticException | DateTimeException e) {
      throw failure(e);
    }
  }

  /** All rows, as parameters. A client that sends no batch executes without parameters. */
  List<List<@Nullable Object>> parameters() {
    List<List<@Nullable Object>> all = new ArrayList<>();
    long valueCount = 0;
    long sizeBytes = 0;
    for (List<List<@Nullable Object>> rows = next(); !rows.isEmpty(); rows = next()) {
      valueCount += rows.size() * (1L + rows.getFirst().size());
      HeapLimits.requireFew(valueCount, "values of parameters");
      if (position == rowCount) {
        sizeBytes +=
            stream.getRoot().getFieldVectors().stream().mapToLong(FieldVector::getBufferSize).sum();
      }
      if (sizeBytes > HeapLimits.REQUEST_BYTES) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "the parameters exceed " + HeapLimits.REQUEST_BYTES + " bytes; use bulk ingestion");
      }
      all.addAll(rows);
    }
    boolean hasFields = stream.hasRoot() && !stream.getSchema().getFields().isEmpty();
    return all.isEmpty() && !hasFields ? FlightSession.NO_PARAMETERS : all;
  }

  private boolean load() {
    while (position == rowCount) {
      if (!await(stream::next)) {
        return false;
      }
      position = 0;
      rowCount = stream.getRoot().getRowCount();
    }
    return true;
  }

  private <T> T await(Callable<T> read) {
    Future<T> result = threads.submit(read);
    try {
      for (long waited = 0;
          waited < patience.toMillis() && !Context.current().isCancelled();
          waited += POLL_MILLIS) {
        try {
          return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          CheckedFrames.requireNoRefusal();
        }
      }
    } catch (ExecutionException e) {
      throw failure(Objects.requireNonNullElse(e.getCause(), e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      result.cancel(true);
    }
    throw FlightErrors.cancelled();
  }

  /** The error for data that Arrow could not read. */
  static DatabaseException failure(Throwable cause) {
    if (cause instanceof DatabaseException known) {
      return known;
    }
    if (cause instanceof OutOfMemoryException memory) {
      return ArrowMemory.exhausted(memory);
    }
    return new DatabaseException(
        SqlState.PROTOCOL_VIOLATION, "the Arrow data cannot be read: " + cause, cause);
  }
}
