package io.phenixdb.server.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Text beyond ASCII through the launcher and through {@code java} alone, in a process whose locale
 * knows ASCII only. Commands are written to files, so that the locale of the tests has no part.
 */
@Tag("long")
class Utf8Test {
  @TempDir private Path folder;

  private Path root;

  /** A distribution whose only jar leads to the classes under test. */
  @BeforeEach
  void makeDistribution() throws IOException {
    assumeTrue(Files.isReadable(Path.of("/proc/self/cmdline")), "needs Linux");
    root = Files.createDirectories(folder.resolve("product"));
    Files.copy(Path.of("..", "phenix"), root.resolve("phenix"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            List.of(System.getProperty("java.class.path").split(":")).stream()
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    try (OutputStream out =
        Files.newOutputStream(Files.createDirectories(root.resolve("lib")).resolve("all.jar"))) {
      new JarOutputStream(out, manifest).close();
    }
  }

  /** Runs a shell script below the folder in the locale C; returns what it printed. */
  private String run(String script, String typed) throws Exception {
    Path file = Files.writeString(folder.resolve("run.sh"), script);
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", file.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("PHENIX_AOT", "off");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("HOME", folder.toString());
    Process process = builder.start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(typed.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(60, TimeUnit.SECONDS));
    return output;
  }

  private static final String ARGUMENTS =
      """
       sql Müller/größe --format csv -e "CREATE TABLE t (s VARCHAR);
      INSERT INTO t VALUES ('Müller 漢字 😀'); COPY t TO 'größe.csv'; SELECT s, CHAR_LENGTH(s) FROM t"
      """;

  private void assertKept(String output) throws IOException {
    assertTrue(output.contains("Müller 漢字 😀,11"), output);
    assertTrue(Files.isDirectory(folder.resolve("Müller/größe")), output);
    assertEquals("Müller 漢字 😀\r\n", Files.readString(folder.resolve("größe.csv")));
  }

  @Test
  void theLauncherKeepsArgumentsAndFileNames() throws Exception {
    assertKept(run("mkdir Müller\nsh product/phenix" + ARGUMENTS, ""));
  }

  @Test
  void theJarAloneKeepsArgumentsAndFileNames() throws Exception {
    List<String> java = new ArrayList<>(List.of("mkdir Müller\n\"$JAVA_HOME/bin/java\""));
    java.add("--enable-native-access=ALL-UNNAMED --add-modules=jdk.incubator.vector");
    java.add("-cp product/lib/all.jar io.phenixdb.server.launch.Main");
    assertKept(run(String.join(" ", java) + ARGUMENTS, ""));
  }

  @Test
  void whatIsTypedAtTheTerminalIsKept() throws Exception {
    assumeTrue(InstalledProgram.find(List.of("script")).isPresent(), "needs script of util-linux");
    String typed = "INSERT INTO t VALUES ('é漢😀');\nCOPY t TO 'typed.csv';\n!quit\n";
    String output =
        run(
            """
            sh product/phenix sql data -e "CREATE TABLE t (s VARCHAR)"
            TERM=xterm script -q -c "sh product/phenix sql data" /dev/null
            """,
            typed);
    assertTrue(Files.exists(folder.resolve("typed.csv")), output);
    assertEquals("é漢😀\r\n", Files.readString(folder.resolve("typed.csv")));
  }
}
