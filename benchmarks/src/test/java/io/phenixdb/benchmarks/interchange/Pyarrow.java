package io.phenixdb.benchmarks.interchange;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs the scripts among the test resources that write and judge Parquet files. */
final class Pyarrow {
  private Pyarrow() {}

  /** Skips the test if there is no Python for them. */
  static void assumeInstalled() {
    assumeTrue(System.getenv("PHENIX_PYTHON") != null, "PHENIX_PYTHON names a Python with pyarrow");
  }

  /** Copies a script into a folder, runs it, and returns its output and its errors. */
  static String run(String name, Path folder, Object... arguments) throws IOException {
    Path script = folder.resolve(name);
    try (var source = Pyarrow.class.getResourceAsStream("/" + name)) {
      Files.write(script, Objects.requireNonNull(source).readAllBytes());
    }
    List<String> command =
        new ArrayList<>(List.of(System.getenv("PHENIX_PYTHON"), "-X", "utf8", script.toString()));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
