package io.phenixdb.integrations.testing;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds and runs the programs of other database servers. */
final class Programs {
  static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

  private Programs() {}

  static boolean runAsRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** The directories that an environment variable lists. */
  static Stream<Path> directories(String variable) {
    return Arrays.stream(System.getenv().getOrDefault(variable, "").split(File.pathSeparator))
        .filter(directory -> !directory.isEmpty())
        .map(Path::of);
  }

  static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  /** Runs a program to its end. If it fails, the exception contains its output. */
  static void run(List<String> command) throws IOException, InterruptedException {
    // A pipe would not do: a server keeps the output open that it was started with.
    Path output = Files.createTempFile("phenix-program", ".txt");
    try {
      if (start(command, output).waitFor() != 0) {
        throw new IOException(command + " failed: " + read(output));
      }
    } finally {
      Files.delete(output);
    }
  }

  static Process start(List<String> command, Path output) throws IOException {
    return new ProcessBuilder(command)
        .directory(TEMPORARY.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  static String read(Path output) throws IOException {
    return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
  }

  static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
