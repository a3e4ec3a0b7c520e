package io.phenixdb.benchmarks.vector;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Faiss in a Python process. The environment variable {@code PHENIX_PYTHON} selects the
 * interpreter; the default is {@code python3}.
 */
final class FaissPeer {
  private static final String PYTHON = System.getenv().getOrDefault("PHENIX_PYTHON", "python3");

  /**
   * One of Faiss's indexes at a recall.
   *
   * @param micros for a query that is searched alone
   * @param batchedMicros for a query when all are searched in one call
   * @param description the version, the build options, the index and its parameters
   */
  record Result(double micros, double batchedMicros, double recall, String description) {}

  private FaissPeer() {}

  static boolean isInstalled() throws InterruptedException {
    try {
      return new ProcessBuilder(PYTHON, "-c", "import faiss, numpy")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Measures with files in an empty folder. Indexes that miss the recall are left out. */
  static List<Result> measure(VectorData data, double recall, Path folder)
      throws IOException, InterruptedException {
    write(folder.resolve("vectors"), data.vectors());
    write(folder.resolve("queries"), data.queries());
    int[] truth = Arrays.stream(data.truth().ids()).flatMapToInt(Arrays::stream).toArray();
    ByteBuffer bytes = ByteBuffer.allocate(4 * truth.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asIntBuffer().put(truth);
    Files.write(folder.resolve("truth"), bytes.array());
    Path script = folder.resolve("measure_faiss.py");
    try (InputStream source = FaissPeer.class.getResourceAsStream("measure_faiss.py")) {
      Files.copy(Objects.requireNonNull(source), script);
    }
    Path errors = folder.resolve("errors");
    String dimension = String.valueOf(data.vectors()[0].length);
    Process process =
        new ProcessBuilder(
                PYTHON, script.toString(), folder.toString(), dimension, String.valueOf(recall))
            .redirectError(errors.toFile())
            .start();
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = output.lines().toList();
      if (process.waitFor() != 0) {
        throw new IOException("Faiss failed: " + Files.readString(errors));
      }
      return lines.stream()
          .map(line -> line.split(" ", 4))
          .map(w ->
              new Result(
                  Double.parseDouble(w[0]),
                  Double.parseDouble(w[1]),
                  Double.parseDouble(w[2]),
                  w[3]))
          .toList();
    }
  }

  private static void write(Path file, float[][] rows) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(4 * rows[0].length).order(ByteOrder.LITTLE_ENDIAN);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      for (float[] row : rows) {
        bytes.asFloatBuffer().put(row);
        out.write(bytes.array());
      }
    }
  }
}
