package io.phenixdb.server.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.file.json.ExactJson;
import io.phenixdb.server.limit.BoundedJson;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.Locale;
import javax.servlet.http.HttpServletRequest;

/** Reads the JSON body of a request. Stateless. */
final class JsonBody {
  static final String MEDIA_TYPE = "application/json";
  static final ObjectMapper MAPPER =
      BoundedJson.mapper()
          .registerModule(ExactJson.module())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private JsonBody() {}

  /** The media type of a request in lower case, without parameters; empty if it has none. */
  static String mediaType(HttpServletRequest request) {
    String type = request.getContentType();
    return type == null ? "" : type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  /**
   * Parses a body.
   *
   * @throws DatabaseException 08P01 if it is no JSON, 54000 if it has too many values
   */
  static JsonNode parse(byte[] body) throws IOException {
    try {
      return MAPPER.readTree(body);
    } catch (StreamConstraintsException e) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the body exceeds a limit: " + e.getOriginalMessage().replaceFirst(", from `.*`", ""));
    } catch (JsonProcessingException e) {
      throw malformed("the body is no JSON: " + e.getOriginalMessage());
    }
  }

  static DatabaseException malformed(String sentence) {
    return new DatabaseException(SqlState.PROTOCOL_VIOLATION, sentence);
  }
}
