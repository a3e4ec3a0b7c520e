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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher in a checkout, with scripts in the place of Maven and the JDK that note their calls.
 */
@Tag("long")
@Tag("required")
class LauncherBuildTest {
  private static final String MAVEN =
      """
      echo "$JAVA_HOME $*" >>"$NOTES/maven"
      for module in server benchmarks torture; do
        mkdir -p $module/target/lib $module/target/classes
        cat storage/source >$module/target/phenix-$module-7.8.9.jar
        cat storage/source >$module/target/lib/library.jar
      done
      for flag in "$@"; do
        case $flag in -Dphenix.describe=*)
          mkdir -p sql-parser/target/generated-sources
          echo '  main.classpath=own:junit.jar' >"${flag#*=}/phenix-tools.txt" ;;
        esac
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
        ".mvn jdbc-driver storage sql-parser planner executor cluster integrations integrations/s3 server sql-tests benchmarks torture tools tools/src/main/java sql-parser/src/main/codegen jdbc-driver/src/main/resources"
            .split(" ")) {
      Files.writeString(Files.createDirectories(root.resolve(module)).resolve("pom.xml"), "");
    }
    Files.writeString(root.resolve("pom.xml"), "<revision>7.8.9</revision>\n");
    Files.writeString(root.resolve("storage/source"), "first");
    Files.copy(Path.of("..", "phenix"), root.resolve("phenix"));
    Files.createSymbolicLink(root.resolve("docs"), Path.of("..", "docs").toAbsolutePath());
    script("bin/mvn", MAVEN);
    script("jdk/bin/java", JAVA);
    script("jdk/bin/javac", "while [ $1 != -d ]; do shift; done; mkdir -p \"$2\"");
    Files.writeString(root.resolve("tools/src/main/java/Main.java"), "");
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
    builder.environment().put("PHENIX_AOT", "wait");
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
  void aCommandDoesNotWaitForTheRecordingOfClasses() throws Exception {
    Path gate = folder.resolve("gate");
    assertEquals(0, new ProcessBuilder("mkfifo", gate.toString()).start().waitFor());
    ProcessBuilder builder = launcher("check", "x");
    builder.environment().remove("PHENIX_AOT");
    assertFalse(output(builder).contains("-XX:AOTCache="));
    ProcessHandle recorder;
    try (OutputStream release = Files.newOutputStream(gate); // opens once the recording runs
        Stream<Path> owners = Files.walk(root.resolve(".phenix/builds"))) {
      Path owner = owners.filter(file -> file.endsWith("pid")).findAny().orElseThrow();
      recorder = ProcessHandle.of(Long.parseLong(Files.readString(owner).strip())).orElseThrow();
      release.write('\n');
    }
    recorder.onExit().join();
    assertTrue(output(builder).contains("-XX:AOTCache="));
  }

  @Test
  void onlyTheMavenArtifactsGetJavadoc() throws Exception {
    output(launcher("classpath"));
    assertTrue(
        output(launcher("install"))
            .contains("phenix-embedded:7.8.9\nio.phenixdb:phenix-lean:7.8.9"));
    assertTrue(notes("maven").get(0).contains("-Dphenix.jars.only"));
    assertFalse(notes("maven").get(1).contains("-Dphenix.jars.only"));
  }

  @Test
  void theArtifactsArePackagedForTestsOnceForEachStateOfTheSources() throws Exception {
    for (String source : List.of("second", "second", "third", "third")) {
      Files.writeString(root.resolve("storage/source"), source);
      output(launcher("--package"));
    }
    assertEquals(2, notes("maven").stream().filter(call -> call.endsWith(" verify")).count());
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
  void testsNeedMavenOnlyAfterAChangeToAPomOrTheGrammar() throws Exception {
    assertTrue(output(launcher("test", "--long")).endsWith(" test --long\n"));
    Files.writeString(root.resolve("storage/source"), "second");
    assertTrue(output(launcher("try", "windows")).contains(":junit.jar io.phenixdb.tools.Main "));
    assertEquals(1, notes("maven").size());
    for (String file : List.of("storage/pom.xml", "sql-parser/src/main/codegen/a.ftl")) {
      Files.writeString(root.resolve(file), "changed");
      output(launcher("try", "windows"));
    }
    assertEquals(3, notes("maven").size());
  }

  @Test
  void whatWasCompiledWithoutChecksIsCompiledAgainByLint() throws Exception {
    script(
        "bin/mvn",
        MAVEN
            + "touch -t 209901010000 server/target/classes/A.class; mkdir -p server/target/maven-status torture/target/maven-status");
    output(launcher("classpath"));
    script("bin/mvn", "");
    assertEquals(2, launcher("lint", "nowhere").start().waitFor());
    output(launcher("lint"));
    assertFalse(Files.exists(root.resolve("server/target/maven-status")));
    assertTrue(Files.exists(root.resolve("torture/target/maven-status")));
  }
}
