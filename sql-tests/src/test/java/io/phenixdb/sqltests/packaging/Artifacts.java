package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The jars that users get. The launcher packages them if the sources have changed. */
final class Artifacts {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** The time limit of a test that may have to wait for the packaging. */
  static final long BUILD_SECONDS = 1800;

  private static boolean built;

  private Artifacts() {}

  /** The version of this release. */
  static String version() throws IOException {
    return Files.readString(ROOT.resolve("pom.xml"))
        .replaceFirst("(?s).*?<revision>(.*?)</revision>.*", "$1");
  }

  /** A jar in the folder {@code target} of a module, by its name without the version. */
  static Path jar(String module, String name) throws IOException, InterruptedException {
    build();
    return ROOT.resolve(module).resolve("target").resolve(name + "-" + version() + ".jar");
  }

  /** Also runs the Maven projects in {@code src/it} of the modules in {@code packaging/maven}. */
  static void build() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "there is no POSIX shell");
    if (!built) {
      run("./phenix", "--package");
      built = true;
    }
  }

  /** Runs a program in the checkout, expects it to succeed, and returns its output. */
  static String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(ROOT.toFile());
    builder.redirectErrorStream(true);
    builder.environment().put("PHENIX_AOT", "off");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}
