package io.phenixdb.benchmarks.dataset;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The embeddings of the lines of a text file. They take minutes to compute, so they are cached
 * beside it, in a file whose name has a hash of the lines.
 *
 * @param model is called only if there is no cache
 * @param progress takes messages
 */
public record EmbeddedTexts(Function<String, float[]> model, Consumer<String> progress) {
  private static final int PROGRESS_LINES = 10_000;

  /** One vector for each line that is not blank. */
  public float[][] of(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file).stream().filter(line -> !line.isBlank()).toList();
    Path cache =
        file.resolveSibling(
            String.format(Locale.ROOT, "%s.%08x.f32", file.getFileName(), lines.hashCode()));
    if (!Files.exists(cache)) {
      Path partial = file.resolveSibling(cache.getFileName() + ".partial");
      write(lines, partial);
      Files.move(partial, cache, StandardCopyOption.ATOMIC_MOVE);
    }
    return read(cache, lines.size());
  }

  private void write(List<String> lines, Path cache) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(cache)))) {
      for (int line = 0; line < lines.size(); line++) {
        if (line % PROGRESS_LINES == 0) {
          progress.accept("embedded " + line + " of " + lines.size() + " texts");
        }
        for (float component : model.apply(lines.get(line))) {
          out.writeFloat(component);
        }
      }
    }
  }

  private static float[][] read(Path cache, int count) throws IOException {
    long dimension = Files.size(cache) / Float.BYTES / Math.max(1, count);
    if (dimension * Float.BYTES * count != Files.size(cache)) {
      throw new IOException(cache + " does not hold " + count + " vectors; delete it");
    }
    float[][] vectors = new float[count][Math.toIntExact(dimension)];
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(cache)))) {
      for (float[] vector : vectors) {
        for (int i = 0; i < vector.length; i++) {
          vector[i] = in.readFloat();
        }
      }
    }
    return vectors;
  }
}
