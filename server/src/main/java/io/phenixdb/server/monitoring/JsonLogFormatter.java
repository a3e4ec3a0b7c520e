package io.phenixdb.server.monitoring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/**
 * Log records as JSON, one a line: {@code time} (UTC), {@code level}, {@code logger}, {@code
 * thread}, {@code request} where there is one, {@code message}, {@code error} with the stack trace,
 * and the fields of a map that is the record's first parameter. Thread-safe.
 */
final class JsonLogFormatter extends Formatter {
  private final JsonFactory json =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  @Override
  public String format(LogRecord entry) {
    StringWriter line = new StringWriter();
    try (JsonGenerator out = json.createGenerator(line)) {
      out.writeStartObject();
      out.writeStringField("time", entry.getInstant().toString());
      out.writeStringField("level", entry.getLevel().getName());
      out.writeStringField("logger", entry.getLoggerName());
      out.writeNumberField("thread", entry.getLongThreadID());
      String request = RequestId.current();
      if (request != null) {
        out.writeStringField("request", request);
      }
      out.writeStringField("message", formatMessage(entry));
      Object[] parameters = entry.getParameters();
      if (parameters != null && parameters.length > 0 && parameters[0] instanceof Map<?, ?> map) {
        for (Map.Entry<?, ?> field : map.entrySet()) {
          out.writeFieldName(String.valueOf(field.getKey()));
          out.writeObject(field.getValue());
        }
      }
      if (entry.getThrown() != null) {
        StringWriter trace = new StringWriter();
        entry.getThrown().printStackTrace(new PrintWriter(trace));
        out.writeStringField("error", trace.toString());
      }
      out.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e); // A StringWriter throws none.
    }
    return line.append('\n').toString();
  }
}
