package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.jdbc.error.ErrorPosition;
import java.sql.SQLException;

/** The answers that several calls give. Stateless. */
final class Answers {
  private Answers() {}

  static ObjectNode empty() {
    return JsonNodeFactory.instance.objectNode();
  }

  static ObjectNode error(String state, String message) {
    ObjectNode out = empty();
    out.putObject("error").put("state", state).put("message", message);
    return out;
  }

  /** An error without its position, which is in a text that the user has not written. */
  static ObjectNode error(SQLException failure) {
    String message = String.valueOf(failure.getMessage());
    if (ErrorPosition.of(message).orElse(null) instanceof ErrorPosition position) {
      message =
          message.replace(ErrorPosition.decorate("", position.line(), position.column(), null), "");
    }
    return error(String.valueOf(failure.getSQLState()), message);
  }

  /** An error of a statement, with its offset there if that is known. */
  static ObjectNode error(SQLException failure, Scripts.Text statement) {
    ObjectNode out = error(failure);
    ErrorPosition.of(failure.getMessage())
        .ifPresent(
            position -> out.withObject("/error").put("offset", statement.offsetOf(position)));
    return out;
  }
}
