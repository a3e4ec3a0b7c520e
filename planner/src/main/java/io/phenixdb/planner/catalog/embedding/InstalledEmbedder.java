package io.phenixdb.planner.catalog.embedding;

import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The embedder on the class path, looked for once. */
final class InstalledEmbedder {
  static final @Nullable TextEmbedder FOUND =
      ServiceLoader.load(TextEmbedder.class, TextEmbedder.class.getClassLoader())
          .findFirst()
          .orElse(null);

  private InstalledEmbedder() {}
}
