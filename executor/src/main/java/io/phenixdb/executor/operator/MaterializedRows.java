package io.phenixdb.executor.operator;

import io.phenixdb.executor.operator.spill.SpillFile;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are read more than once, in their order: as many as the work memory takes, the others
 * in a temporary file. Written by one thread; then any number of threads may read at the same time.
 */
public final class MaterializedRows implements AutoCloseable {
  private final Object operator;
  private final List<DataType> types;
  private final ExecutionContext context;
  private final Buffer buffer;
  private final List<Batch> held = new ArrayList<>();
  private final Map<Class<?>, Object> derived = new HashMap<>();
  private final List<Buffer> derivedBuffers = new ArrayList<>();
  private long heldBytes;
  private long size;
  private @Nullable SpillFile file;

  /** The rows that no reader has asked for yet; null if there are none. */
  private @Nullable BatchCursor pending;

  /**
   * No rows yet.
   *
   * @param operator in whose profile a temporary file counts
   * @param types of the rows' columns
   */
  public MaterializedRows(Object operator, List<DataType> types, ExecutionContext context) {
    this.operator = operator;
    this.types = List.copyOf(types);
    this.context = context;
    this.buffer = context.workBuffer();
  }

  /** Adds rows; 53100 or 53400 when neither memory nor disk have room. */
  public void add(Batch batch) {
    if (batch.size() == 0) {
      return;
    }
    size += batch.size();
    SpillFile out = file;
    if (out == null) {
      Batch rows = Columns.dense(batch);
      long bytes = Columns.sizeBytes(rows);
      if (buffer.tryResize(heldBytes + bytes)) {
        heldBytes += bytes;
        held.add(rows);
        return;
      }
      out = context.newSpillFile(operator, types);
      file = out;
    }
    out.write(batch);
  }

  /**
   * Takes its rows from a cursor only when a reader asks for them, and keeps them in memory. Until
   * the cursor has ended, one thread may read. The caller closes the cursor.
   */
  public void addOnDemand(BatchCursor rows) {
    pending = rows;
  }

  private void pull() {
    if (pending instanceof BatchCursor rows && rows.next() instanceof Batch batch) {
      buffer.add(batch);
      size += batch.size();
      held.add(batch);
    } else if (pending != null) {
      pending = null;
    }
  }

  /** Adds all rows of an operator. */
  public void addAll(Operator input) {
    try (BatchCursor cursor = Gather.open(input, context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        add(batch);
      }
    }
  }

  /**
   * A structure that is derived from the rows, such as an index. It is built by the first call for
   * its type, and lasts as long as the rows.
   *
   * @param build gets the buffer that counts its memory
   */
  public synchronized <T> T derived(Class<T> type, Function<Buffer, T> build) {
    if (!derived.containsKey(type)) {
      Buffer memory = new Buffer(context.memory());
      derivedBuffers.add(memory);
      T built = build.apply(memory);
      derived.put(type, built);
    }
    return type.cast(Objects.requireNonNull(derived.get(type)));
  }

  /** The number of rows. */
  public long size() {
    return size;
  }

  /** Whether there are none. */
  public boolean isEmpty() {
    return held.isEmpty() && file == null;
  }

  /** All rows from the first on; closing the cursor keeps them. */
  public BatchCursor read() {
    return new Reader(0);
  }

  /** The rows in memory in at most this many parts, and one more for those in the file. */
  Morsels split(int most) {
    Morsels inMemory = new BatchMorsels(held, most, Cursors.empty());
    return new Morsels() {
      @Override
      public int count() {
        return inMemory.count() + (file == null ? 0 : 1);
      }

      @Override
      public BatchCursor open(int part, ExecutionContext own) {
        return part < inMemory.count() ? inMemory.open(part, own) : new Reader(held.size());
      }
    };
  }

  private final class Reader implements BatchCursor {
    private int next;
    private final @Nullable BatchCursor rest = file == null ? null : file.read();

    Reader(int firstBatch) {
      this.next = firstBatch;
    }

    @Override
    public @Nullable Batch next() {
      if (next == held.size()) {
        pull();
      }
      if (next < held.size()) {
        return held.get(next++);
      }
      if (rest == null) {
        return null;
      }
      synchronized (MaterializedRows.this) { // readers share the file's position
        return rest.next();
      }
    }

    @Override
    public void close() {
      next = held.size();
      if (rest != null) {
        rest.close();
      }
    }
  }

  @Override
  public void close() {
    held.clear();
    buffer.close();
    derivedBuffers.forEach(Buffer::close);
    derived.clear();
    if (file != null) {
      file.close();
    }
  }
}
