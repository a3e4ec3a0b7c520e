package io.phenixdb.server.telemetry;

import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Points;
import java.io.IOException;
import java.util.function.Function;
import javax.servlet.http.HttpServletResponse;

/** What differs between the protocols. Implementations are stateless. */
interface Protocol {

  /** Its name in metrics. */
  String name();

  /** What one part of a request is called in messages, such as "line". */
  String partName();

  /**
   * Checks the headers and parameters of a request, and returns how its body is read.
   *
   * @throws HttpRefusal for a media type or a parameter that is not supported
   */
  Function<byte[], Points.Reader> readerFor(TelemetryRequest request);

  /** The content encoding of a request that names none. */
  default String defaultEncoding() {
    return "identity";
  }

  /** The longest decompressed body that the heap allows. */
  long maxBodyBytes();

  /** Answers a request whose points are committed, but for those that were refused. */
  void answer(Ingestion.Outcome outcome, HttpServletResponse response) throws IOException;

  /** Writes the body that goes with a status of failure. */
  void writeError(int status, String message, HttpServletResponse response) throws IOException;
}
