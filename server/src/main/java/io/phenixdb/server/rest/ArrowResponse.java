package io.phenixdb.server.rest;

import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.server.spi.ArrowEncoder;
import io.phenixdb.server.spi.OptionalModules;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.eclipse.jetty.server.HttpOutput;
import org.eclipse.jetty.server.Response;

/** Sends results as Arrow streams, straight from Arrow's buffers to the socket. Thread-safe. */
final class ArrowResponse {
  private final ArrowEncoder encoder;

  /**
   * Loads the encoder.
   *
   * @throws DatabaseException 0A000 if its module is absent
   */
  ArrowResponse() {
    this.encoder = OptionalModules.load(ArrowEncoder.class, "an Arrow stream", "phenix-arrow");
    encoder.open();
  }

  void send(Result result, ValueConversion values, Response response) throws IOException {
    response.setContentType(RowFormat.ARROW.contentType());
    encoder.write(result, values, new Body(response.getHttpOutput()));
  }

  /** The body of a response, which Jetty completes. */
  private record Body(HttpOutput out) implements WritableByteChannel {
    @Override
    public int write(ByteBuffer bytes) throws IOException {
      int length = bytes.remaining();
      if (length > 0) {
        out.write(bytes.slice());
        bytes.position(bytes.limit());
      }
      return length;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {
      // Closing the output would mark a failed response as complete.
    }
  }
}
