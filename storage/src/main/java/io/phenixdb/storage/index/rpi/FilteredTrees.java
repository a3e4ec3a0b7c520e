package io.phenixdb.storage.index.rpi;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.kernel.VectorKernels;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Trees without the rows that filters reject, for filters that come again: a search scans the codes
 * of rows that pass alone, and never meets a leaf without any. At most 32 MiB an index.
 * Thread-safe.
 *
 * <p>Such a tree serves as long as the same filter comes, whatever happens to the index meanwhile:
 * the rows that a {@linkplain RowFilter#recurring() recurring} filter accepts were all there when
 * the tree was made, and one that goes is found missing when it is ranked.
 */
final class FilteredTrees {
  private static final long MOST_BYTES = 32L << 20;
  private static final int ENTRY_BYTES = 128;

  /** Filters that accept more would save little. */
  private static final double MOST_ACCEPTED = 0.6;

  private final Cache<RowFilter, Entry> entries =
      Caches.builder()
          .weakKeys()
          .maximumWeight(MOST_BYTES)
          .weigher((RowFilter filter, Entry entry) -> ENTRY_BYTES + entry.bytes())
          .build();

  private record Entry(TreeState state, int bytes) {}

  /**
   * The state to search for rows that a filter accepts: the given one unless the filter recurs.
   *
   * @param size vectors in the index
   */
  TreeState of(TreeState state, RowFilter filter, long size) {
    RowFilter recurring = filter.share() > MOST_ACCEPTED ? null : filter.recurring();
    if (recurring == null || expectedBytes(state, filter.share() * size) > MOST_BYTES / 2) {
      return state;
    }
    Entry entry = entries.getIfPresent(recurring);
    if (entry != null) {
      return entry.state();
    }
    Restriction restriction =
        new Restriction(filter instanceof RowSubset subset ? subset::contains : recurring);
    TreeState restricted = restriction.of(state);
    int bytes = (int) Math.min(Integer.MAX_VALUE - ENTRY_BYTES, restriction.bytes);
    entries.put(recurring, new Entry(restricted, bytes));
    return restricted;
  }

  /** Bytes of the codes if the accepted rows are spread over all leaves. */
  private static double expectedBytes(TreeState state, double accepted) {
    double blocks = Math.ceil(accepted / state.leafCount() / VectorKernels.BLOCK);
    return blocks * state.leafCount() * VectorKernels.BLOCK * (state.codec().groups() + 20.0);
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
  }

  void clear() {
    entries.invalidateAll();
  }

  /** Copies a tree without the rows that a filter rejects. */
  private static final class Restriction {
    private final RowFilter filter;
    private int leaves;
    private long bytes;

    Restriction(RowFilter filter) {
      this.filter = filter;
    }

    TreeState of(TreeState state) {
      Node root = of(state.root());
      return new TreeState(
          root == null ? Leaf.empty(0, state.root().centroid()) : root,
          Math.max(1, leaves),
          state.space(),
          state.codec(),
          state.fresh());
    }

    /** What is left of a node, or null. */
    @Nullable Node of(Node node) {
      return switch (node) {
        case Leaf leaf -> {
          Leaf rest = leaf.only(filter);
          if (rest != null) {
            leaves++;
            bytes += rest.memoryBytes();
          }
          yield rest;
        }
        case InnerNode inner -> of(inner);
      };
    }

    private @Nullable Node of(InnerNode inner) {
      List<Node> children = new ArrayList<>();
      int[] positions = new int[inner.children().length];
      for (int i = 0; i < positions.length; i++) {
        Node child = of(inner.children()[i]);
        if (child != null) {
          positions[children.size()] = i;
          children.add(child);
        }
      }
      if (children.isEmpty()) {
        return null;
      }
      InnerNode rest = inner.with(children.toArray(Node[]::new), positions);
      bytes += rest.memoryBytes();
      if (rest.codes() != null) {
        bytes -= rest.transposed().memoryBytes(); // Searches route by the codes alone.
      }
      return rest;
    }
  }
}
