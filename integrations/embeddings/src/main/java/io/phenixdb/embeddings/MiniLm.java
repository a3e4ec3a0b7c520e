package io.phenixdb.embeddings;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * all-MiniLM-L6-v2 (Apache 2.0) in this process: 384 components, for English. Of long texts it
 * reads the first 128 tokens, about 100 words.
 */
final class MiniLm implements TextEmbedder {
  private static final int DIMENSION = 384;

  /** More than the model reads; the rest need not be taken apart. */
  private static final int MOST_CHARACTERS = 4_000;

  private static final String UNKNOWN_WORD = "[UNK]";

  /** A strong reference, because a logger loses its level when it is garbage collected. */
  private static final Logger QUIET = Logger.getLogger("ai.djl");

  /** Loaded once, by the first text. */
  private static final class Loaded {
    static final EmbeddingModel MODEL = load();

    private static EmbeddingModel load() {
      // It would warn that there is no graphics card, which it does not need.
      QUIET.setLevel(Level.SEVERE);
      OrtEnvironment environment = OrtEnvironment.getEnvironment();
      try {
        environment.setTelemetry(false);
      } catch (OrtException e) {
        throw new IllegalStateException("ONNX Runtime cannot be kept from telling of its use", e);
      }
      return new AllMiniLmL6V2QuantizedEmbeddingModel(Runnable::run);
    }
  }

  @Override
  public int dimension() {
    return DIMENSION;
  }

  @Override
  public float[] embed(String text) {
    try {
      return Loaded.MODEL.embed(Texts.beginning(text, MOST_CHARACTERS)).content().vector();
    } catch (IllegalArgumentException e) { // it has nothing but signs that the model passes over
      return Loaded.MODEL.embed(UNKNOWN_WORD).content().vector();
    }
  }
}
