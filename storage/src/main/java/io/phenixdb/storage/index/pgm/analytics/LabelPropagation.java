package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Community detection by label propagation as LDBC Graphalytics defines it: each vertex starts with
 * itself as its label; in each iteration all take at once the label that most of their edges lead
 * to, the first vertex among equals. An edge counts at both of its ends, one each way counts twice.
 */
public final class LabelPropagation {
  private LabelPropagation() {}

  /** For each vertex its label, a vertex. O(|V| + |E|) an iteration; ends early when none moves. */
  public static int[] labels(DenseGraph graph, int iterations) {
    int count = graph.vertexCount();
    int[] labels = new int[count];
    Arrays.setAll(labels, vertex -> vertex);
    int[] next = new int[count];
    Scratch<Votes> votes = new Scratch<>(() -> new Votes(count));
    VertexParts parts = VertexParts.of(graph.outgoing(), graph.guard(), iterations);
    boolean moved = true;
    for (int iteration = 0; iteration < iterations && moved; iteration++) {
      moved = propagate(graph, labels, next, parts, votes);
      int[] swapped = labels;
      labels = next;
      next = swapped;
    }
    return labels;
  }

  /** One iteration; whether any label has changed. */
  private static boolean propagate(
      DenseGraph graph, int[] labels, int[] next, VertexParts parts, Scratch<Votes> scratch) {
    AtomicBoolean moved = new AtomicBoolean();
    parts.forAll((part, from, to) ->
        scratch.lend(votes -> {
          boolean any = false;
          for (int vertex = from; vertex < to; vertex++) {
            next[vertex] = vote(graph, vertex, labels, votes);
            any |= next[vertex] != labels[vertex];
          }
          if (any) {
            moved.set(true);
          }
        }));
    return moved.get();
  }

  private static int vote(DenseGraph graph, int vertex, int[] labels, Votes votes) {
    votes.add(graph.outgoing(), vertex, labels);
    if (!graph.isEitherWay()) {
      votes.add(graph.incoming(), vertex, labels);
    }
    return votes.winner(labels[vertex]);
  }

  /** Votes for labels; emptied by counting. */
  private static final class Votes {
    private final int[] counts;
    private final int[] voted;
    private int size;

    Votes(int labels) {
      this.counts = new int[labels];
      this.voted = new int[labels];
    }

    void add(EdgeLists edges, int vertex, int[] labels) {
      int end = edges.starts()[vertex + 1];
      for (int edge = edges.starts()[vertex]; edge < end; edge++) {
        int label = labels[edges.neighbors()[edge]];
        if (counts[label]++ == 0) {
          voted[size++] = label;
        }
      }
    }

    int winner(int withoutVotes) {
      int winner = withoutVotes;
      int most = 0;
      for (int i = 0; i < size; i++) {
        int label = voted[i];
        if (counts[label] > most || (counts[label] == most && label < winner)) {
          winner = label;
          most = counts[label];
        }
        counts[label] = 0;
      }
      size = 0;
      return winner;
    }
  }
}
