package io.phenixdb.server.telemetry;

import io.phenixdb.server.telemetry.store.Failures;
import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Refusals;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.servlet.http.HttpServletResponse;

/** The statuses and messages that the protocols share. */
final class Answers {
  private Answers() {}

  /** Every sender repeats a request after 503, and gives it up after 400. */
  static int status(DatabaseException failure) {
    if (Failures.isTransient(failure)) {
      return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
    }
    return switch (failure.code()) {
      case "28000", "28P01" -> HttpServletResponse.SC_UNAUTHORIZED;
      case "42501" -> HttpServletResponse.SC_FORBIDDEN;
      case "3D000" -> HttpServletResponse.SC_NOT_FOUND;
      case "54000" -> HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE;
      case "XX000", "XX001" -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
      default -> HttpServletResponse.SC_BAD_REQUEST;
    };
  }

  /** Answers with a failure. */
  static void fail(Protocol protocol, int status, String message, HttpServletResponse response)
      throws IOException {
    response.setStatus(status);
    if (status == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
      response.setHeader("Retry-After", "1");
    } else if (status == HttpServletResponse.SC_UNAUTHORIZED) {
      response.setHeader("WWW-Authenticate", "Basic realm=\"PhenixDB\", charset=\"UTF-8\"");
    }
    protocol.writeError(status, message, response);
  }

  /** Answers for a protocol in which a partial write is a failure that is not retried. */
  static void allOrFailure(
      Protocol protocol, Ingestion.Outcome outcome, HttpServletResponse response)
      throws IOException {
    String message = whatIsMissing(protocol, outcome);
    if (message.isEmpty()) {
      response.setStatus(HttpServletResponse.SC_NO_CONTENT);
    } else if (outcome.refusals().isForbidden()) {
      fail(protocol, HttpServletResponse.SC_FORBIDDEN, message, response);
    } else {
      fail(protocol, HttpServletResponse.SC_BAD_REQUEST, message, response);
    }
  }

  /**
   * Says what was not stored, or returns an empty text. InfluxDB's clients look for the words
   * "partial write". Prometheus logs only the first line of an answer, so there is just one.
   */
  static String whatIsMissing(Protocol protocol, Ingestion.Outcome outcome) {
    Refusals refusals = outcome.refusals();
    List<String> sentences = new ArrayList<>();
    refusals
        .firstReasons()
        .forEach((part, reason) -> sentences.add(protocol.partName() + " " + part + ": " + reason));
    int unnamed = refusals.count() - refusals.firstReasons().size();
    if (unnamed > 0) {
      sentences.add(unnamed + " more were refused");
    }
    outcome.omissions().forEach(what -> sentences.add(what + " are not stored"));
    if (sentences.isEmpty()) {
      return "";
    }
    return "partial write (%s stored, %s refused): %s"
        .formatted(
            outcome.written() + outcome.unchanged(),
            refusals.count(),
            String.join("; ", sentences));
  }
}
