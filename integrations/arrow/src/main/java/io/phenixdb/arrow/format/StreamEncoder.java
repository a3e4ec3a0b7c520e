package io.phenixdb.arrow.format;

import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.server.spi.ArrowEncoder;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.Objects;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamWriter;
import org.jspecify.annotations.Nullable;

/** Writes the results of {@code POST /sql} as Arrow IPC streams. Thread-safe. */
public final class StreamEncoder implements ArrowEncoder {
  private @Nullable BufferAllocator allocator;

  @Override
  public synchronized void open() {
    allocator = ArrowMemory.allocator();
  }

  @Override
  public void write(Result result, ValueConversion values, WritableByteChannel out)
      throws IOException {
    try (RecordBatches batches =
        new RecordBatches(
            result.columns(), result::next, values, Objects.requireNonNull(allocator))) {
      // Closing the writer would mark the stream as complete after a failure too.
      ArrowStreamWriter writer = new ArrowStreamWriter(batches.root(), null, out);
      while (batches.next()) {
        writer.writeBatch();
      }
      writer.end();
    }
  }
}
