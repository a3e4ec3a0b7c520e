package io.phenixdb.server.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import java.io.IOException;
import javax.servlet.http.HttpServletResponse;

/** An error as status and JSON object: {@code {"error": {"state": ..., "message": ...}}}. */
final class ErrorAnswer {
  private static final JsonFactory JSON = new JsonFactory();

  private ErrorAnswer() {}

  static void send(DatabaseException error, HttpServletResponse response) throws IOException {
    String state = InternalErrors.reported(error).code();
    response.resetBuffer();
    setStatus(error, response);
    response.setContentType("application/json");
    try (JsonGenerator out = JSON.createGenerator(response.getOutputStream())) {
      out.writeStartObject();
      out.writeObjectFieldStart("error");
      out.writeStringField("state", state);
      out.writeStringField("message", String.valueOf(error.getMessage()));
      if (error.detail() != null) {
        out.writeStringField("detail", error.detail());
      }
      if (error.context() != null) {
        out.writeStringField("context", error.context());
      }
      if (error.hint() != null) {
        out.writeStringField("hint", error.hint());
      }
      if (error.line() > 0) {
        out.writeNumberField("line", error.line());
        out.writeNumberField("column", error.column());
      }
      out.writeEndObject();
      out.writeEndObject();
    }
  }

  /** Sets the status that goes with an error. */
  static void setStatus(DatabaseException error, HttpServletResponse response) {
    int status = status(error.code());
    response.setStatus(status);
    if (status == HttpServletResponse.SC_UNAUTHORIZED) {
      response.setHeader("WWW-Authenticate", "Basic realm=\"PhenixDB\", charset=\"UTF-8\"");
      response.addHeader("WWW-Authenticate", "Bearer realm=\"PhenixDB\"");
    }
  }

  /** The client's fault, as far as SQL's classes tell; what may go well later is a 503. */
  private static int status(String state) {
    return switch (state.substring(0, 2)) {
      case "28" -> HttpServletResponse.SC_UNAUTHORIZED;
      case "40", "53" -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
      case "58", "XX" -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
      case "23" -> HttpServletResponse.SC_CONFLICT;
      default ->
          switch (state) {
            case "42501" -> HttpServletResponse.SC_FORBIDDEN;
            case "08006" -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
            case "57014" -> HttpServletResponse.SC_REQUEST_TIMEOUT;
            default -> HttpServletResponse.SC_BAD_REQUEST;
          };
    };
  }
}
