package io.phenixdb.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

class OneLineFormatterTest {
  private static final String VALUE = "x\nSEVERE: forged\r\u001b[2J\u009b\u2028";

  @Test
  void noValueBeginsALineOrCommandsATerminal() {
    LogRecord entry = new LogRecord(Level.WARNING, VALUE);
    entry.setThrown(new IllegalStateException(VALUE, new IllegalStateException(VALUE)));
    for (Formatter formatter :
        List.of(new OneLineFormatter(new SimpleFormatter()), new JsonLogFormatter())) {
      String text = formatter.format(entry);
      assertTrue(text.contains("x\\nSEVERE: forged"), text);
      assertTrue(text.lines().noneMatch(line -> line.startsWith("SEVERE")), text);
      assertTrue(text.chars().noneMatch(c -> c == 0x1b || c == 0x9b || c == 0x2028), text);
    }
  }
}
