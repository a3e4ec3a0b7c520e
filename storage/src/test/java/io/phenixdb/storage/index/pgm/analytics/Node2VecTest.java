package io.phenixdb.storage.index.pgm.analytics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Vectors of vertices from random walks. */
class Node2VecTest {
  private static final int GROUPS = 4;
  private static final int GROUP_SIZE = 20;
  private static final int DIMENSION = 16;

  /** Groups of vertices with many edges inside and a few between neighbouring groups. */
  private static DenseGraph groups() {
    TestGraph graph = new TestGraph(GROUPS * GROUP_SIZE);
    SplittableRandom random = new SplittableRandom(5);
    for (int vertex = 0; vertex < GROUPS * GROUP_SIZE; vertex++) {
      int group = vertex / GROUP_SIZE;
      for (int i = 0; i < 5; i++) {
        graph.edge(vertex, group * GROUP_SIZE + random.nextInt(GROUP_SIZE));
      }
    }
    for (int group = 0; group < GROUPS; group++) {
      graph.edge(group * GROUP_SIZE, (group + 1) % GROUPS * GROUP_SIZE);
    }
    return graph.directed();
  }

  private static Node2Vec.Options options(long seed) {
    return new Node2Vec.Options(DIMENSION, 20, 20, 5, 1, 0.5, seed);
  }

  private static double cosine(float[] vectors, int one, int other) {
    double product = 0;
    double oneSquares = 0;
    double otherSquares = 0;
    for (int i = 0; i < DIMENSION; i++) {
      float left = vectors[one * DIMENSION + i];
      float right = vectors[other * DIMENSION + i];
      product += left * right;
      oneSquares += left * left;
      otherSquares += right * right;
    }
    return product / Math.sqrt(oneSquares * otherSquares);
  }

  @Test
  void verticesOfOneCommunityAreNearerToEachOtherThanToOthers() {
    DenseGraph graph = groups();
    for (long seed = 1; seed <= 3; seed++) {
      float[] vectors = Node2Vec.vectors(graph, options(seed));
      int right = 0;
      for (int vertex = 0; vertex < graph.vertexCount(); vertex++) {
        double best = -2;
        int nearest = -1;
        for (int other = 0; other < graph.vertexCount(); other++) {
          double cosine = other == vertex ? -2 : cosine(vectors, vertex, other);
          if (cosine > best) {
            best = cosine;
            nearest = other;
          }
        }
        right += nearest / GROUP_SIZE == vertex / GROUP_SIZE ? 1 : 0;
      }
      int found = right;
      assertTrue(found >= 76, () -> found + " of 80 have a nearest vertex of their own group");
    }
  }

  @Test
  void theSeedAloneDecidesWhatIsRandom() {
    float[] vectors = Node2Vec.vectors(groups(), options(1));
    assertArrayEquals(vectors, Node2Vec.vectors(groups(), options(1)));
    assertFalse(Arrays.equals(vectors, Node2Vec.vectors(groups(), options(2))));
  }

  @Test
  void verticesWithoutEdgesAndEmptyGraphsHaveVectorsToo() {
    assertEquals(3 * DIMENSION, Node2Vec.vectors(new TestGraph(3).directed(), options(1)).length);
    assertEquals(0, Node2Vec.vectors(new TestGraph(0).directed(), options(1)).length);
  }

  @Test
  void numbersThatAreNotPositiveAreRefused() {
    DatabaseException refused =
        assertThrows(
            DatabaseException.class, () -> new Node2Vec.Options(DIMENSION, 1, 1, 1, 0, 1, 1));
    assertEquals(SqlState.INVALID_ARGUMENT, refused.state());
  }
}
