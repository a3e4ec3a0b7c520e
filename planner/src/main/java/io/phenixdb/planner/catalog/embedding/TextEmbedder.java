package io.phenixdb.planner.catalog.embedding;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * Turns texts into vectors that are near for texts of like meaning; found by {@link
 * java.util.ServiceLoader}. Making one is cheap and never fails, a model is loaded by the first
 * text. Thread-safe.
 */
public interface TextEmbedder {
  /** The number of components of each vector. */
  int dimension();

  /**
   * The vector of a text that is not blank, always the same.
   *
   * @throws DatabaseException 58030 when the model cannot be reached
   */
  float[] embed(String text);

  /** Whether there is one on the class path. */
  static boolean isInstalled() {
    return InstalledEmbedder.FOUND != null;
  }

  /**
   * The one on the class path.
   *
   * @throws DatabaseException 0A000 when there is none
   */
  static TextEmbedder installed() {
    TextEmbedder found = InstalledEmbedder.FOUND;
    if (found == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "EMBED needs the library io.phenixdb:phenix-embeddings beside the database; add it to the"
              + " class path");
    }
    return found;
  }
}
