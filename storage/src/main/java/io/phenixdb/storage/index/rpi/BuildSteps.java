package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The steps in which a tree is built. Few vectors are built at once. Of more, a part makes the
 * leaves, the others are inserted, and the tree is refined.
 *
 * @param slots of all vectors, ascending
 */
record BuildSteps(VectorStore store, IndexSpace space, TreeMethod method, int[] slots) {
  /** Vectors that are built or inserted at once. */
  static final int AT_ONCE = 1 << 16;

  /** The part: one in this many. */
  private static final int PART = 4;

  private static final int RUNS = 1 << 13;

  /** The tree over the part, with leaves for all. */
  TreeEditor first() {
    int parts = parts();
    TreeShape shape = method.shape(slots.length);
    int[] part = select(place -> isInPart(place, parts));
    BulkBuild.Built built =
        store.reading(
            part,
            0,
            part.length,
            () -> BulkBuild.build(store, space, method, shape.forPart(parts), part));
    return new TreeEditor(store, space, built.codec(), shape, built.root());
  }

  /** The slots that {@link #first} leaves out. */
  int[] others() {
    int parts = parts();
    return select(place -> !isInPart(place, parts));
  }

  /** The tree after all steps. */
  TreeEditor all() {
    TreeEditor editor = first();
    int[] others = others();
    for (int from = 0; from < others.length; from += AT_ONCE) {
      editor.insert(others, from, Math.min(others.length, from + AT_ONCE));
    }
    return others.length == 0 ? editor : editor.refined(editor.root());
  }

  /** The part consists of runs of rows, so that it shares few pages of the table with the rest. */
  private boolean isInPart(int place, int parts) {
    return place / Math.ceilDiv(slots.length, RUNS) % parts == 0;
  }

  private int parts() {
    return slots.length <= AT_ONCE ? 1 : PART;
  }

  private int[] select(IntPredicate places) {
    return IntStream.range(0, slots.length).filter(places).map(place -> slots[place]).toArray();
  }
}
