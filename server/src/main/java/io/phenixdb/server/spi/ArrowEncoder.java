package io.phenixdb.server.spi;

import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** Writes results in Arrow's IPC streaming format. Thread-safe. */
public interface ArrowEncoder {
  /** Prepares the encoder, once; 0A000 if Arrow cannot run in this JVM. */
  void open();

  /**
   * Writes a whole result. Nothing is written before the first rows have been computed, and a
   * stream that fails has no end marker. The caller closes the result and the channel.
   *
   * @param values gives the text of values that have no Arrow type
   */
  void write(Result result, ValueConversion values, WritableByteChannel out) throws IOException;
}
