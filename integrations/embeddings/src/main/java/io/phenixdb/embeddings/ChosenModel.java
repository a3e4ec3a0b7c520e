package io.phenixdb.embeddings;

import io.phenixdb.planner.catalog.embedding.TextEmbedder;

/**
 * The model that the environment names: a server when {@code PHENIX_EMBEDDINGS_URL} is set, else
 * {@link MiniLm}.
 */
public final class ChosenModel implements TextEmbedder {
  private static TextEmbedder chosen() {
    String url = System.getenv("PHENIX_EMBEDDINGS_URL");
    return url == null ? new MiniLm() : EmbeddingServer.of(url, System.getenv());
  }

  @Override
  public int dimension() {
    return chosen().dimension();
  }

  @Override
  public float[] embed(String text) {
    return chosen().embed(text);
  }
}
