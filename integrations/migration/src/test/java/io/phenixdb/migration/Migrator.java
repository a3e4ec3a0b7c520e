package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the command for one source and one target, in this JVM or in a process of its own. */
record Migrator(String source, String target) {
  record Result(int code, String output) {}

  Result run(String... arguments) {
    return runWhen("", () -> {}, arguments);
  }

  /** Runs the command, and lets it wait for some work as soon as it has printed a text. */
  Result runWhen(String printed, SqlConnection.Work work, String... arguments) {
    StringWriter output =
        new StringWriter() {
          private boolean done;

          @Override
          public void flush() {
            if (!done && toString().contains(printed)) {
              done = true;
              assertDoesNotThrow(work::run);
            }
          }
        };
    PrintWriter writer = new PrintWriter(output, true);
    return new Result(
        MigrateCommand.run(words(arguments), null, writer, writer), output.toString());
  }

  private List<String> words(String... arguments) {
    return Stream.concat(Stream.of(source, target), Stream.of(arguments)).toList();
  }

  void succeeds(String step, String... expected) {
    expect(0, step, expected);
  }

  void fails(String step, String... expected) {
    expect(1, step, expected);
  }

  private void expect(int code, String step, String... expected) {
    Result result = run(step.isEmpty() ? new String[0] : step.split(" "));
    assertEquals(code, result.code(), result.output());
    for (String text : expected) {
      assertTrue(result.output().contains(text), "no '" + text + "' in:\n" + result.output());
    }
  }

  /** Starts a process, and kills it without warning as soon as a condition holds. */
  void killWhen(Callable<Boolean> condition, Path log, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), MigrateCommand.class.getName()));
    command.addAll(words(arguments));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      while (!condition.call()) {
        assertFalse(process.waitFor(25, TimeUnit.MILLISECONDS), Files.readString(log));
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  static SqlConnection connect(String url) throws SQLException {
    return new SqlConnection(DriverManager.getConnection(url));
  }

  /** Runs statements that end with a semicolon at the end of a line. */
  static void execute(String url, String script) throws SQLException {
    try (SqlConnection connection = connect(url)) {
      for (String sql : script.split(";\n")) {
        connection.execute(sql);
      }
    }
  }

  static String query(String url, String sql) throws SQLException {
    try (SqlConnection connection = connect(url)) {
      return SqlText.join(connection.rows(sql), Row::toString, "");
    }
  }
}
