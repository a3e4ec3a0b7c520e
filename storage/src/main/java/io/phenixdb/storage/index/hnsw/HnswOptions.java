package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.proximity.GraphBudget;
import io.phenixdb.storage.index.proximity.GraphOptions;
import io.phenixdb.storage.index.vector.IndexOptions;
import java.util.List;
import java.util.Map;

/**
 * The settings of an HNSW index, under pgvector's names.
 *
 * @param links half the most neighbours of a node: {@code m}, 2 to 100
 * @param buildEffort candidates that are looked at for a new node's links: {@code ef_construction},
 *     4 to 1,000, at least twice {@code links}
 * @param searchEffort candidates of a search, {@code ef_search}, 1 to 10,000; 0 to have it measured
 */
public record HnswOptions(int links, int buildEffort, int searchEffort) {

  /** As in pgvector, but for the effort of searches, which is measured. */
  public static HnswOptions defaults() {
    return new HnswOptions(16, 64, 0);
  }

  /**
   * The settings as written; what is not written has its default.
   *
   * @throws DatabaseException 22023 for one that is unknown or out of range
   */
  public static HnswOptions of(Map<String, String> written) {
    HnswOptions standard = defaults();
    IndexOptions options =
        IndexOptions.of("an HNSW index", written, List.of("m", "ef_construction", "ef_search"));
    int links = options.number("m", 2, 100, standard.links);
    int buildEffort =
        options.number("ef_construction", 4, 1_000, Math.max(standard.buildEffort, 2 * links));
    if (buildEffort < 2 * links) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "ef_construction is " + buildEffort + "; it must be at least twice m, which is " + links);
    }
    return new HnswOptions(
        links, buildEffort, options.number("ef_search", 1, 10_000, standard.searchEffort));
  }

  /** The graph that these settings ask for. */
  public GraphOptions graph(GraphBudget budget) {
    return new GraphOptions(2 * links, buildEffort, searchEffort, budget);
  }
}
