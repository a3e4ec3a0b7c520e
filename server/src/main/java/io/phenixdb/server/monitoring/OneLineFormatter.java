package io.phenixdb.server.monitoring;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/**
 * Escapes line breaks and other control characters in log messages, so that no value in a message
 * can begin an entry of its own or command a terminal. Thread-safe.
 */
final class OneLineFormatter extends Formatter {
  private final Formatter layout;

  /** Lays entries out as another formatter does. */
  OneLineFormatter(Formatter layout) {
    this.layout = layout;
  }

  @Override
  public String format(LogRecord entry) {
    LogRecord escaped =
        new LogRecord(entry.getLevel(), escaped(String.valueOf(formatMessage(entry))));
    escaped.setInstant(entry.getInstant());
    escaped.setLoggerName(entry.getLoggerName());
    escaped.setLongThreadID(entry.getLongThreadID());
    escaped.setSourceClassName(entry.getSourceClassName());
    escaped.setSourceMethodName(entry.getSourceMethodName());
    Throwable thrown = entry.getThrown();
    return layout.format(escaped) + (thrown == null ? "" : stackTrace(thrown));
  }

  private static String stackTrace(Throwable thrown) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(
        new PrintWriter(trace) {
          @Override
          public void println(Object line) {
            super.println(escaped(String.valueOf(line)));
          }
        });
    return trace.toString();
  }

  private static String escaped(String text) {
    StringBuilder line = new StringBuilder(text.length());
    for (char c : text.toCharArray()) {
      switch (c) {
        case '\t' -> line.append(c);
        case '\n' -> line.append("\\n");
        case '\r' -> line.append("\\r");
        default -> line.append(isControl(c) ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
      }
    }
    return line.toString();
  }

  private static boolean isControl(char c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }
}
