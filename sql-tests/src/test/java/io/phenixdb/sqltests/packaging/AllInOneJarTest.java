package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The jar with everything in it, on a class path where other versions of its libraries go first.
 */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class AllInOneJarTest {
  /** Classes whose members other versions do not have. */
  private static final List<String> OTHERS =
      List.of(
          "org.apache.calcite.sql.SqlNode",
          "org.apache.calcite.avatica.AvaticaConnection",
          "com.google.common.collect.ImmutableList",
          "com.fasterxml.jackson.databind.ObjectMapper");

  private static void compileOthers(Path folder) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-d", folder.toString()));
    for (String name : OTHERS) {
      int dot = name.lastIndexOf('.');
      Path source = folder.resolve(name.replace('.', '/') + ".java");
      Files.createDirectories(Objects.requireNonNull(source.getParent()));
      Files.writeString(
          source,
          "package "
              + name.substring(0, dot)
              + "; public class "
              + name.substring(dot + 1)
              + " {}");
      arguments.add(source.toString());
    }
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertEquals(0, result);
  }

  @Test
  void itRunsBesideOtherVersionsOfItsLibraries(@TempDir Path folder) throws Exception {
    Path jar = Artifacts.jar("server", "phenix");
    compileOthers(folder);
    Process console =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                folder + File.pathSeparator + jar,
                "io.phenixdb.server.launch.Main",
                "sql",
                "mem:",
                "--format",
                "csv",
                "-e",
                "SELECT SOUNDEX('a') AS s, 41 + 1 AS n")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String answer = new String(console.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals("s,n\nA000,42\n", answer.replace("\r", ""));
    assertEquals(0, console.waitFor());
  }
}
