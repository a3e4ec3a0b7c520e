package io.phenixdb.benchmarks.retrieval;

import io.phenixdb.benchmarks.dataset.EmbeddedTexts;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Unit vectors of passages and of questions.
 *
 * @param heldOut passages that are not among the rows
 */
record RealEmbeddings(float[][] rows, float[][] heldOut, float[][] questions) {
  /** The least number of questions, and the number of passages that are held out. */
  static final int QUERIES = 2 * Corpus.BLOCK_ROWS;

  /** Embeds the lines of {@code passages.txt} and {@code questions.txt} with the model of EMBED. */
  static RealEmbeddings read(Path folder, Consumer<String> progress) throws IOException {
    EmbeddedTexts texts = new EmbeddedTexts(text -> TextEmbedder.installed().embed(text), progress);
    float[][] questions = texts.of(folder.resolve("questions.txt"));
    float[][] passages = texts.of(folder.resolve("passages.txt"));
    int rows = (passages.length - QUERIES) / Corpus.BLOCK_ROWS * Corpus.BLOCK_ROWS;
    if (questions.length < QUERIES || rows <= 0) {
      throw new IOException(
          "%s needs %s questions and %s passages"
              .formatted(folder, QUERIES, QUERIES + Corpus.BLOCK_ROWS));
    }
    return new RealEmbeddings(
        Arrays.copyOf(passages, rows),
        Arrays.copyOfRange(passages, rows, rows + QUERIES),
        questions);
  }

  /** The rows, searched by the questions. A writer adds the rows again. */
  Corpus corpus() {
    float[][] first = Arrays.copyOf(questions, Corpus.BLOCK_ROWS);
    System.arraycopy(heldOut, 0, first, first.length - Corpus.TOPICS, Corpus.TOPICS);
    return new Corpus(
        rows.length,
        block -> {
          int from = (block - 1) * Corpus.BLOCK_ROWS % rows.length;
          return block == 0 ? first : Arrays.copyOfRange(rows, from, from + Corpus.BLOCK_ROWS);
        });
  }
}
