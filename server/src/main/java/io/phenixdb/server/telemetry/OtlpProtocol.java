package io.phenixdb.server.telemetry;

import com.google.protobuf.CodedOutputStream;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.server.telemetry.format.OtlpMetrics;
import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Points;
import java.io.IOException;
import java.util.function.Function;
import javax.servlet.http.HttpServletResponse;

/** OTLP over HTTP with binary messages, for metrics. */
final class OtlpProtocol implements Protocol {
  private static final String MEDIA_TYPE = "application/x-protobuf";

  /** The field of the message in {@code google.rpc.Status}. */
  private static final int STATUS_MESSAGE = 2;

  /** The generated classes can take many times the bytes of a message. */
  private static final int EXPANSION = 16;

  @Override
  public String name() {
    return "otlp";
  }

  @Override
  public String partName() {
    return "data point";
  }

  @Override
  public Function<byte[], Points.Reader> readerFor(TelemetryRequest request) {
    if (!request.contentType().split(";", 2)[0].equals(MEDIA_TYPE)) {
      throw new HttpRefusal(
          HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE,
          "OTLP is only supported as " + MEDIA_TYPE + "; choose the protocol http/protobuf");
    }
    return OtlpMetrics::reader;
  }

  @Override
  public long maxBodyBytes() {
    return HeapLimits.REQUEST_BYTES / EXPANSION;
  }

  /** Some senders ignore a partial success, so a request of which nothing was stored fails. */
  @Override
  public void answer(Ingestion.Outcome outcome, HttpServletResponse response) throws IOException {
    int refused = outcome.refusals().count();
    if (refused > 0 && outcome.written() + outcome.unchanged() == 0) {
      Answers.allOrFailure(this, outcome, response);
      return;
    }
    ExportMetricsServiceResponse.Builder answer = ExportMetricsServiceResponse.newBuilder();
    String message = Answers.whatIsMissing(this, outcome);
    if (!message.isEmpty()) {
      answer.getPartialSuccessBuilder().setRejectedDataPoints(refused).setErrorMessage(message);
    }
    response.setContentType(MEDIA_TYPE);
    answer.build().writeTo(response.getOutputStream());
  }

  @Override
  public void writeError(int status, String message, HttpServletResponse response)
      throws IOException {
    response.setContentType(MEDIA_TYPE);
    CodedOutputStream out = CodedOutputStream.newInstance(response.getOutputStream());
    out.writeString(STATUS_MESSAGE, message);
    out.flush();
  }
}
