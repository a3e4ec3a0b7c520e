package io.phenixdb.server.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher in a checkout, with scripts in the place of Maven and the JDK that note their calls.
 */
class LauncherBuildTest {
  private static final String MAVEN =
      """
      echo "$JAVA_HOME $*" >>"$NOTES/maven"
      for module in server benchmarks torture; do
        mkdir -p $module/target/lib $module/target/classes
        cat storage/source >$module/target/phenix-$module-0.1.0.jar
        cat storage/source >$module/target/lib/library.jar
      done
      """;

  /** Recording classes, and a server, wait for a line from a pipe where there is one. */
  private static final String JAVA =
      """
      case "$*" in
        *AOTCacheOutput=*)
          echo recorded >>"$NOTES/recordings"
          if [ -p "$NOTES/gate" ]; then read -r line <"$NOTES/gate"; fi
          for flag in "$@"; do case $flag in -XX:AOTCacheOutput=*) : >"${flag#*=}" ;; esac; done ;;
        *" server") echo "$*"; read -r line ;;
        *) echo "$*" ;;
      esac
      """;

  @TempDir private Path folder;
  private Path root;

  @BeforeEach
  void makeCheckout() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")));
    root = Files.createDirectories(folder.resolve("checkout"));
    for (String module :
        ".mvn jdbc-driver storage sql-parser planner executor cluster integrations integrations/s3 server sql-tests benchmarks torture"
            .split(" ")) {
      Files.writeString(Files.createDirectories(root.resolve(module)).resolve("pom.xml"), "");
    }
    Files.writeString(root.resolve("pom.xml"), "");
    Files.writeString(root.resolve("storage/source"), "first");
    Files.copy(Path.of("..", "phenix"), root.resolve("phenix"));
    Files.createSymbolicLink(root.resolve("docs"), Path.of("..", "docs").toAbsolutePath());
    script("bin/mvn", MAVEN);
    script("jdk/bin/java", JAVA);
    script("jdk/bin/javac", "");
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  private void script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + text).toFile().setExecutable(true));
  }

  private ProcessBuilder launcher(String... arguments) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", root.resolve("phenix").toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("PATH", folder.resolve("bin") + ":/usr/bin:/bin");
    builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
    builder.environment().put("PHENIX_JVM_FOLDERS", "/nowhere");
    builder.environment().put("NOTES", folder.toString());
    builder.environment().remove("PHENIX_AOT");
    return builder;
  }

  private static String output(ProcessBuilder builder) throws Exception {
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  private List<String> notes(String name) throws IOException {
    return Files.exists(folder.resolve(name))
        ? Files.readAllLines(folder.resolve(name))
        : List.of();
  }

  @Test
  void helpBuildsNothing() throws Exception {
    assertTrue(output(launcher("bench", "--help")).contains("--peers"));
    assertTrue(output(launcher("bench", "regress", "-h")).contains("--record"));
    assertTrue(output(launcher("torture", "sql", "--help")).contains("--minutes"));
    assertTrue(output(launcher("server", "--data", "x", "--help")).contains("--postgres-port"));
    assertTrue(output(launcher("test", "--help")).contains("--long"));
    assertEquals(List.of(), notes("maven"));
    assertTrue(output(launcher("sql", "mem:", "-e", "--help")).contains("Main sql mem: -e --help"));
  }

  @Test
  void unchangedSourcesAreBuiltAndRecordedOnce() throws Exception {
    output(launcher("check", "x"));
    output(launcher("torture"));
    assertTrue(output(launcher("check", "x")).contains("-XX:AOTCache="));
    output(launcher("torture"));
    assertEquals(2, notes("maven").size());
    assertEquals(1, notes("recordings").size());
  }

  @Test
  void buildsLeaveTheFilesOfARunningServerAndRemoveThemLater() throws Exception {
    Process server = launcher("server").start();
    String command = server.inputReader().readLine();
    String classPath =
        command.substring(command.indexOf("-cp ") + 4, command.indexOf(" -Dphenix.root"));
    List<Path> jars = Stream.of(classPath.split(":")).map(Path::of).toList();
    for (String source : List.of("second", "third", "fourth")) {
      Files.writeString(root.resolve("storage/source"), source);
      output(launcher("classpath"));
    }
    assertEquals(2, jars.size());
    for (Path jar : jars) {
      assertEquals("first", Files.readString(jar));
    }
    server.getOutputStream().close();
    server.waitFor();
    Files.writeString(root.resolve("storage/source"), "fifth");
    Path newest = Path.of(output(launcher("classpath")).split(":")[0]);
    assertEquals("fifth", Files.readString(newest));
    assertFalse(Files.exists(jars.getFirst()));
  }

  @Test
  void ofLaunchersThatStartTogetherOneRecordsClasses() throws Exception {
    Path gate = folder.resolve("gate");
    assertEquals(0, new ProcessBuilder("mkfifo", gate.toString()).start().waitFor());
    Process first = launcher("check", "x").start();
    try (OutputStream release = Files.newOutputStream(gate)) { // opens once the first one records
      assertFalse(output(launcher("check", "x")).contains("-XX:AOTCache="));
      release.write('\n');
    }
    assertTrue(first.inputReader().readLine().contains("-XX:AOTCache="));
    assertEquals(0, first.waitFor());
    assertEquals(1, notes("recordings").size());
  }

  @Test
  void aStubOnThePathIsNotTakenForTheJdk() throws Exception {
    script(
        "bin/java",
        "echo 'openjdk version \"25.0.1\"' >&2; echo '    java.home = "
            + folder.resolve("jdk")
            + "' >&2");
    script("bin/javac", "");
    ProcessBuilder builder = launcher("test");
    builder.environment().remove("JAVA_HOME");
    output(builder);
    assertTrue(
        notes("maven").getFirst().startsWith(folder.resolve("jdk") + " "),
        notes("maven").getFirst());
  }

  @Test
  void hugePagesAreAskedForOnLinuxAlone() throws Exception {
    script("bin/uname", "echo Linux");
    assertTrue(output(launcher("bench", "sql")).contains("HugePages"));
    script("bin/uname", "echo Darwin");
    assertFalse(output(launcher("bench", "sql")).contains("HugePages"));
  }

  @Test
  void testsAreChosenByKindAndModule() throws Exception {
    output(launcher("test"));
    output(launcher("test", "--long"));
    output(launcher("test", "storage/", "integrations", "-Dtest=X"));
    List<String> calls = notes("maven");
    assertTrue(calls.get(0).endsWith("-Dphenix.tests=quick test"), calls.get(0));
    assertTrue(calls.get(1).endsWith(" test-compile"), calls.get(1));
    assertTrue(calls.get(2).endsWith("-Dphenix.compiled -Dphenix.tests=long verify"), calls.get(2));
    String modules =
        " -pl storage,integrations,integrations/s3 -am -Dphenix.test.modules=storage|integrations|integrations/s3 -Dtest=X";
    assertTrue(calls.get(3).endsWith(" test-compile" + modules), calls.get(3));
    assertTrue(calls.get(4).endsWith("=all verify" + modules), calls.get(4));
    assertEquals(2, launcher("test", "nowhere").start().waitFor());
  }

  @Test
  void whatWasCompiledWithoutChecksIsCompiledAgainForTheTests() throws Exception {
    script(
        "bin/mvn",
        MAVEN
            + "touch -t 209901010000 server/target/classes/A.class; mkdir -p server/target/maven-status torture/target/maven-status");
    output(launcher("classpath"));
    script("bin/mvn", "");
    output(launcher("test"));
    assertFalse(Files.exists(root.resolve("server/target/maven-status")));
    assertTrue(Files.exists(root.resolve("torture/target/maven-status")));
  }
}
