package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packaged {@code phenix-embedded} in the ways that programs are deployed. */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class EmbeddedHostsTest {
  private static final String CONSOLE = "host/Console.java";
  private static final Pattern JAVA_17_TO_24 = Pattern.compile("JAVA_VERSION=\"(1[7-9]|2[0-4])\\b");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"old,true,1.7.36", "old,false,1.7.36", "new,true,2.0.18", "new,false,2.0.18"})
  void itRunsBesideTheProgramsOwnLibraries(String versions, boolean first, String slf4j)
      throws Exception {
    List<Path> jars = new ArrayList<>(Host.libraries(versions));
    Path embedded =
        jars.stream()
            .filter(jar -> jar.getFileName().toString().startsWith("phenix-embedded"))
            .findAny()
            .orElseThrow();
    jars.remove(embedded);
    jars.add(first ? 0 : jars.size(), embedded);
    Host host = Host.compile(folder, jars, CONSOLE, "host/OwnLibraries.java");
    Dialogue.COMMON_FEATURES
        .then(
            new Dialogue(
                List.of(),
                List.of(
                    "slf4j-api-" + slf4j + ".jar SimpleLogger",
                    "jackson-databind-\\S+ \\[1,2]",
                    "guava-\\S+ 1\\+2",
                    "netty-buffer-\\S+ 7",
                    "protobuf-java-\\S+ 3",
                    "calcite-core-\\S+ VALUES",
                    "calcite-core-\\S+ ISO-8859-1")))
        .holdWith(host, "-cp", host.path(jars), "host.OwnLibraries");
  }

  @Test
  void itRunsOnTheModulePathWithAllItsDependencies() throws Exception {
    Host host = Host.compile(folder, List.of(), "module-info.java", CONSOLE);
    Dialogue.COMMON_FEATURES.holdWith(
        host,
        "--module-path",
        host.path(Host.libraries("embedded")),
        "--add-modules=ALL-MODULE-PATH,java.se",
        "--module",
        "host/host.Console");
  }

  @Test
  void itRunsInARuntimeImage() throws Exception {
    Path image = folder.resolve("image");
    String[] options = {"--add-modules", "java.se,jdk.jfr", "--output", image.toString()};
    assertEquals(
        0, ToolProvider.findFirst("jlink").orElseThrow().run(System.out, System.err, options));
    Host host = Host.compile(folder, List.of(), CONSOLE).on(image);
    String path = host.path(Host.libraries("embedded"));
    Dialogue.COMMON_FEATURES.holdWith(host, "-cp", path, "host.Console");
    Dialogue.of(
            """
            jdbc:phenix:common
            SELECT COUNT(*) FROM doc => 2
            SELECT COUNT(*) FROM read_parquet('doc.parquet') => 0A000 .*module jdk.jfr.*
            """)
        .holdWith(host, "--limit-modules=java.se", "-cp", path, "host.Console");
  }

  @Test
  void itRunsInsideASpringBootJar() throws Exception {
    Artifacts.build();
    Path jar =
        Artifacts.ROOT.resolve(
            "packaging/maven/embedded/target/it/spring-boot/target/program-1.jar");
    Host host = new Host(Path.of(System.getProperty("java.home")), folder);
    List<String> output = host.run(List.of(), "-jar", jar.toString());
    assertTrue(output.contains("found: 猫!"), String.join("\n", output));
  }

  @ParameterizedTest
  @CsvSource({"embedded", "lean"})
  void onAnOlderJavaConnectingNamesTheThinDriver(String artifact) throws Exception {
    Host host = Host.compile(folder, List.of(), CONSOLE).on(olderJava());
    Dialogue.of("jdbc:phenix:mem: => 08001 .*needs Java 25.*thin driver phenix-jdbc.*")
        .holdWith(host, "-cp", host.path(Host.libraries(artifact)), "host.Console");
  }

  private static Path olderJava() throws IOException {
    Path installed = Path.of("/usr/lib/jvm");
    try (Stream<Path> homes = Files.isDirectory(installed) ? Files.list(installed) : Stream.of()) {
      for (Path home : homes.sorted().toList()) {
        Path release = home.resolve("release");
        if (Files.exists(release) && JAVA_17_TO_24.matcher(Files.readString(release)).find()) {
          return home;
        }
      }
    }
    return abort("there is no Java 17 to 24 in " + installed);
  }
}
