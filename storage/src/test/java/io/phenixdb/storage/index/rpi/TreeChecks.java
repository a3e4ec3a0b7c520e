package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.vector.FreshSlots;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.HashSet;
import java.util.Set;

/** The invariants of an index at rest: every vector once, sizes and numbers right. */
final class TreeChecks {
  private TreeChecks() {}

  static void check(RpiIndex index) {
    TreeState state = index.state();
    VectorStore store = index.store();
    Set<Long> seen = new HashSet<>();
    int leaves = check(state.root(), index, seen, new HashSet<>());
    assertEquals(state.leafCount(), leaves);
    FreshSlots fresh = state.fresh();
    for (int slot : fresh.liveAmongFirst(fresh.count(), store)) {
      assertEquals(-1, index.editor().leafOf(slot), "fresh vectors are in no leaf");
      assertTrue(seen.add(store.rowId(slot)), "twice: row " + store.rowId(slot));
    }
    assertEquals(index.size(), seen.size());
    for (long rowId : seen) {
      assertEquals(rowId, store.rowId(store.find(rowId)));
    }
  }

  private static int check(Node node, RpiIndex index, Set<Long> seen, Set<Integer> ids) {
    VectorStore store = index.store();
    assertTrue(ids.add(node.id()), "two nodes have number " + node.id());
    switch (node) {
      case Leaf leaf -> {
        assertTrue(leaf.count() <= 512, "leaf of " + leaf.count());
        for (int i = 0; i < leaf.count(); i++) {
          assertTrue(seen.add(leaf.rowIds()[i]), "twice: row " + leaf.rowIds()[i]);
          assertEquals(leaf.rowIds()[i], store.rowId(leaf.slots()[i]));
          assertEquals(leaf.id(), index.editor().leafOf(leaf.slots()[i]));
          assertTrue(leaf.offsets()[i] < Float.POSITIVE_INFINITY);
        }
        for (int i = leaf.count(); i < leaf.offsets().length; i++) {
          assertEquals(Float.POSITIVE_INFINITY, leaf.offsets()[i]);
        }
        return 1;
      }
      case InnerNode inner -> {
        int children = inner.children().length;
        assertTrue(children >= 1 && children <= InnerNode.MAX_CHILDREN, children + " children");
        int leaves = 0;
        for (int child = 0; child < children; child++) {
          float[] centroid = inner.children()[child].centroid();
          boolean leaf = inner.children()[child] instanceof Leaf;
          assertEquals(leaf, (inner.leaves() >>> child & 1) == 1);
          for (int i = 0; i < centroid.length; i++) {
            int lane = child % VectorKernels.CENTROIDS;
            float[] group = inner.transposed().groups()[child / VectorKernels.CENTROIDS];
            assertEquals(centroid[i], group[i * VectorKernels.CENTROIDS + lane], 0f);
          }
          leaves += check(inner.children()[child], index, seen, ids);
        }
        return leaves;
      }
    }
  }
}
