package io.phenixdb.storage.index.hnsw;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.proximity.GraphBudget;
import io.phenixdb.storage.index.proximity.GraphOnlyIndex;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexConformance;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HnswIndexTest implements VectorIndexConformance {

  /** Without the tree, which would answer most of these searches. */
  @Override
  public VectorIndex create(int dimension, Distance distance) {
    return new GraphOnlyIndex(
        dimension,
        distance,
        new HnswOptions(12, 60, 0).graph(GraphBudget.ofMachine()),
        Accelerators.NONE);
  }

  @Override
  public void settle(VectorIndex index) {
    for (int i = 0; i < 8; i++) {
      index.maintain();
    }
  }

  @Test
  void optionsAreThoseOfPgvector() {
    assertEquals(HnswOptions.defaults(), HnswOptions.of(Map.of()));
    assertEquals(
        new HnswOptions(24, 100, 40),
        HnswOptions.of(Map.of("m", "24", "ef_construction", "100", "ef_search", "40")));
    assertTrue(HnswOptions.of(Map.of("m", "80")).buildEffort() >= 160);
    for (Map<String, String> wrong :
        java.util.List.of(
            Map.of("m", "1"),
            Map.of("m", "x"),
            Map.of("fanout", "16"),
            Map.of("m", "40", "ef_construction", "50"))) {
      DatabaseException error =
          assertThrows(DatabaseException.class, () -> HnswOptions.of(wrong), wrong.toString());
      assertEquals(SqlState.INVALID_ARGUMENT, error.state());
    }
  }
}
