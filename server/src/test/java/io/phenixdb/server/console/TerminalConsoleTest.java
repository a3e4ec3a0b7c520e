package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.server.launch.InstalledProgram;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console at a terminal, which {@code script} of util-linux makes; skipped without it. */
@Tag("long")
class TerminalConsoleTest {
  private static final String SCRIPT = "script";
  private static final String ERASE = "\r\033[K";
  private static final String CTRL_C = "\003";

  /**
   * Ctrl-C works, even where these tests run in the background and ignore it themselves. No shell
   * stays between, which Ctrl-C would end.
   */
  private static final String TERMINAL = "stty cols 100 rows 40; exec env --default-signal=INT ";

  private static final String ENDLESS = "SELECT COUNT(*) FROM big a, big b WHERE a.x + b.x = -1;\n";

  @TempDir private Path home;

  /** What a program has written to its terminal so far. */
  private static final class Screen {
    private final Reader output;
    private final StringBuilder text = new StringBuilder();

    Screen(Process program) {
      this.output = new InputStreamReader(program.getInputStream(), StandardCharsets.UTF_8);
    }

    /** Reads until a text has come, and returns what came up to its end. */
    String until(String wanted) throws IOException {
      while (text.indexOf(wanted) < 0) {
        int next = output.read();
        assertTrue(next >= 0, () -> "the console has ended: " + text);
        text.append((char) next);
      }
      int end = text.indexOf(wanted) + wanted.length();
      String seen = text.substring(0, end);
      text.delete(0, end);
      return seen;
    }
  }

  private Process terminal() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(each -> each.startsWith("--add") || each.startsWith("--enable"))
            .toList());
    command.addAll(List.of("-Duser.home=" + home, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of("io.phenixdb.server.launch.Main", "sql", "mem:"));
    ProcessBuilder program =
        new ProcessBuilder(
            SCRIPT,
            "-qfec",
            command.stream()
                .map(each -> "'" + each + "'")
                .collect(Collectors.joining(" ", TERMINAL, "")),
            "/dev/null");
    program.environment().put("TERM", "xterm");
    return program.redirectErrorStream(true).start();
  }

  private static void type(Writer keys, String text) throws IOException {
    keys.write(text);
    keys.flush();
  }

  @Test
  void aLongStatementTellsHowFarItIsUntilItEnds() throws Exception {
    assumeTrue(InstalledProgram.find(List.of(SCRIPT)).isPresent(), "there is no " + SCRIPT);
    Process program = terminal();
    try (Writer keys = program.outputWriter(StandardCharsets.UTF_8)) {
      Screen screen = new Screen(program);
      screen.until("phenix> ");
      type(keys, "CREATE TABLE big AS SELECT x FROM generate_series(1, 200000) AS s (x);\n");
      screen.until("done");
      screen.until("phenix> ");
      type(keys, ENDLESS);
      String shown = screen.until("rows, ") + screen.until("; Ctrl-C cancels");
      assertTrue(shown.contains(ERASE), shown);
      assertTrue(
          shown.matches("(?s).*\\d+ %, [\\d,]+ of [24]00,000 rows, \\d+ s; Ctrl-C cancels"), shown);
      type(keys, CTRL_C);
      String ended = screen.until("ERROR 57014");
      assertTrue(ended.endsWith(ERASE + "ERROR 57014"), ended);
      screen.until("phenix> ");
      type(keys, "SELECT 6 * 7 AS quick;\n");
      assertFalse(screen.until("1 row").contains("Ctrl-C"));
      screen.until("phenix> ");
      type(keys, "exit\n");
      assertEquals(0, program.waitFor());
    } finally {
      program.descendants().forEach(ProcessHandle::destroyForcibly);
      program.destroyForcibly();
    }
  }

  @Test
  void theHistoryIsPrivateAndHasNoSecrets() throws Exception {
    assumeTrue(InstalledProgram.find(List.of(SCRIPT)).isPresent(), "there is no " + SCRIPT);
    Path history = Files.writeString(home.resolve(".phenix_history"), "");
    Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
    Process program = terminal();
    try (Writer keys = program.outputWriter(StandardCharsets.UTF_8)) {
      Screen screen = new Screen(program);
      screen.until("phenix> ");
      type(
          keys,
          """
          SELECT 'harmless';
          CREATE USER ann SUPERUSER
            PASSWORD 'hidden';
          SELECT 1; SET app.api_key = hidden;
          BACKUP VERIFY 'nowhere://me:hidden@place';
          exit
          """);
      program.getInputStream().transferTo(OutputStream.nullOutputStream());
      assertEquals(0, program.waitFor());
    } finally {
      program.descendants().forEach(ProcessHandle::destroyForcibly);
      program.destroyForcibly();
    }
    String saved = Files.readString(history);
    assertTrue(saved.contains("harmless") && !saved.contains("hidden"), saved);
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(history)));
  }

  @Test
  void whatIsNotKnownIsNotShown() {
    assertEquals("running, 2 s; Ctrl-C cancels", ProgressLine.text(RowProgress.UNKNOWN, 2));
    assertEquals(
        "7,000 rows, 59 s; Ctrl-C cancels", ProgressLine.text(new RowProgress(7000, -1), 59));
    assertEquals(
        "25 %, 1 of 4 rows, 1 min 1 s; Ctrl-C cancels",
        ProgressLine.text(new RowProgress(1, 4), 61));
  }
}
