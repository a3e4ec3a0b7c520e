package io.phenixdb.benchmarks.vector;

import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench embeddings}: runs the steps of {@link EmbeddingsProcess}, each in a new
 * JVM.
 */
@Command(
    name = "bench embeddings",
    mixinStandardHelpOptions = true,
    description = "Loads, indexes and searches more embeddings than the heap holds, and restarts.")
public final class EmbeddingsCommand implements Callable<Integer> {
  private static final String HEAP_FLAGS = "-Xm[sx].*";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "vectors (default: ${DEFAULT-VALUE})")
  private int rows = 1_000_000;

  @Option(
      names = "--dimensions",
      paramLabel = "N",
      description = "of each vector (default: ${DEFAULT-VALUE})")
  private int dimensions = 768;

  @Option(
      names = "--heap",
      paramLabel = "SIZE",
      description = "of the database's JVM (default: ${DEFAULT-VALUE})")
  private String heap = "4g";

  @Option(names = "--hnsw", description = "measure USING hnsw after RPI")
  private boolean hnsw;

  @Option(
      names = "--directory",
      paramLabel = "FOLDER",
      description = "where the temporary database is created")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(directory, "phenix-embeddings").toRealPath();
    try {
      run(folder, "load");
      for (String method : hnsw ? List.of("RPI", "HNSW") : List.of("RPI")) {
        run(folder, method);
        run(folder, "restart");
      }
      return 0;
    } finally {
      FileTrees.delete(folder);
    }
  }

  private void run(Path folder, String step) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.matches(HEAP_FLAGS))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-Xmx" + heap,
            "-cp",
            System.getProperty("java.class.path"),
            EmbeddingsProcess.class.getName(),
            folder.toString(),
            Integer.toString(rows),
            Integer.toString(dimensions),
            step));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    PrintWriter out = spec.commandLine().getOut();
    try (BufferedReader lines = process.inputReader()) {
      lines.lines().forEach(line -> out.printf("%s%n", line).flush());
      if (process.waitFor() != 0) {
        throw new IllegalStateException("the step " + step + " has failed");
      }
    } finally {
      process.destroy();
    }
  }
}
