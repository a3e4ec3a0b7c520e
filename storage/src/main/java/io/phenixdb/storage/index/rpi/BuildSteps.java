package io.phenixdb.storage.index.rpi;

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

  /** The part: one in so many. */
  private static final int PART = 4;

  /** The tree over the part, with leaves for all. */
  TreeEditor first() {
    int parts = parts();
    TreeShape shape = method.shape(slots.length);
    int[] part = select(place -> place % parts == 0);
    BulkBuild.Built built = BulkBuild.build(store, space, method, shape.forPart(parts), part);
    return new TreeEditor(store, space, built.codec(), shape, built.root());
  }

  /** The slots that {@link #first} leaves out. */
  int[] others() {
    int parts = parts();
    return select(place -> place % parts != 0);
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

  private int parts() {
    return slots.length <= AT_ONCE ? 1 : PART;
  }

  private int[] select(IntPredicate places) {
    return IntStream.range(0, slots.length).filter(places).map(place -> slots[place]).toArray();
  }
}
