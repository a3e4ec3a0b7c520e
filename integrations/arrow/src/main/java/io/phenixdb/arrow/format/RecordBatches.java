package io.phenixdb.arrow.format;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Turns the executor's batches into Arrow record batches of about a mebibyte, well below gRPC's
 * default message limit of four. Confined to one thread.
 */
public final class RecordBatches implements AutoCloseable {
  private static final long TARGET_BYTES = 1 << 20;

  /** The rows of a slow query are sent without waiting for a full record batch. */
  private static final long COLLECT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final List<ResultColumn> columns;
  private final Supplier<@Nullable Batch> source;
  private final ColumnEncoder encoder;
  private final VectorSchemaRoot root;
  private final Deque<Batch> halves = new ArrayDeque<>();
  private boolean ended;

  /**
   * Record batches of a result.
   *
   * @param source returns the next batch, or null at the end
   */
  public RecordBatches(
      List<ResultColumn> columns,
      Supplier<@Nullable Batch> source,
      ValueConversion values,
      BufferAllocator allocator) {
    this.columns = columns;
    this.source = source;
    this.encoder = new ColumnEncoder(allocator, values);
    this.root = VectorSchemaRoot.create(ArrowTypes.schema(columns), allocator);
    this.ended = columns.isEmpty();
  }

  /** Holds the current record batch. */
  public VectorSchemaRoot root() {
    return root;
  }

  /** Loads the next record batch into the root; false at the end. */
  public boolean next() {
    List<Batch> batches = collect();
    if (batches.isEmpty()) {
      return false;
    }
    try {
      for (int i = 0; i < columns.size(); i++) {
        int index = i;
        encoder.add(
            columns.get(i).type(), batches.stream().map(batch -> batch.column(index)).toList());
      }
      try (ArrowRecordBatch encoded = encoder.build(batches.stream().mapToInt(Batch::size).sum())) {
        new VectorLoader(root).load(encoded);
      }
    } catch (OutOfMemoryException e) {
      throw ArrowMemory.exhausted(e);
    }
    return true;
  }

  private List<Batch> collect() {
    List<Batch> batches = new ArrayList<>();
    long sizeBytes = 0;
    long start = System.nanoTime();
    while (!ended
        && sizeBytes < TARGET_BYTES
        && (batches.isEmpty() || System.nanoTime() - start < COLLECT_NANOS)) {
      Batch batch = halves.isEmpty() ? source.get() : halves.pop();
      if (batch == null) {
        ended = true;
        break;
      }
      long batchBytes =
          IntStream.range(0, columns.size()).mapToLong(i -> sizeBytes(batch.column(i))).sum();
      if (batchBytes > TARGET_BYTES && batch.size() > 1) {
        halves.push(slice(batch, batch.size() / 2, batch.size()));
        halves.push(slice(batch, 0, batch.size() / 2));
      } else {
        batches.add(batch);
        sizeBytes += batchBytes;
      }
    }
    return batches;
  }

  private static Batch slice(Batch batch, int from, int to) {
    return batch.select(IntStream.range(from, to).toArray(), to - from);
  }

  private static long sizeBytes(ColumnVector column) {
    return (long) Long.BYTES * column.size()
        + switch (column) {
          case LongColumn _, DoubleColumn _ -> 0;
          case BytesColumn bytes -> bytes.byteCount();
          case VectorColumn vectors -> (long) Float.BYTES * vectors.dimension() * vectors.size();
          case ArrayColumn arrays -> sizeBytes(arrays.elements());
        };
  }

  @Override
  public void close() {
    root.close();
    encoder.close();
  }
}
