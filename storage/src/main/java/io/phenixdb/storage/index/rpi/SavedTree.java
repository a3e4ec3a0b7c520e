package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tree in a file: the space, the codec, the calibration, then the nodes from the root, each
 * before its children. The vectors are not in it; rows are named by their ids and looked up in the
 * store. Inner nodes store no numbers, because these are derived from their children. The format is
 * in docs/formats/vector-index.md.
 *
 * @param root its nodes have no numbers yet; null when none of its rows is left
 * @param builtSize vectors at the last bulk build
 * @param insertedSinceBuild vectors that came one by one after it
 */
record SavedTree(
    IndexSpace space,
    VectorCodec codec,
    Calibration calibration,
    @Nullable Node root,
    long builtSize,
    long insertedSinceBuild) {
  private static final int MAX_DEPTH = 64;

  /**
   * Finds the slots of the rows in a file.
   *
   * @param standing null if the store has all rows already; for version 1 of the format, those that
   *     it is to take
   */
  record Rows(
      VectorStore store, SlotRanks slots, @Nullable RowFilter standing, float squaredNormBound) {
    boolean isVersion1() {
      return standing != null;
    }

    /** The slot of a row, or -1 if the row is gone. */
    int slot(long rowId) {
      return standing != null && standing.accepts(rowId)
          ? store.addStored(rowId, squaredNormBound)
          : slots.find(rowId);
    }
  }

  /** Writes a version of the tree. */
  static void write(
      StructureWriter out,
      TreeState state,
      Calibration calibration,
      long builtSize,
      long insertedSinceBuild)
      throws IOException {
    out.writeFloats(new float[] {state.space().squaredNormBound()}, 1);
    state.codec().write(out);
    calibration.write(out);
    out.writeLong(builtSize);
    out.writeLong(insertedSinceBuild);
    write(out, state.root());
  }

  private static void write(StructureWriter out, Node node) throws IOException {
    switch (node) {
      case Leaf leaf -> {
        out.writeInt(0);
        leaf.write(out);
      }
      case InnerNode inner -> {
        out.writeInt(inner.children().length);
        for (Node child : inner.children()) {
          write(out, child);
        }
      }
    }
  }

  /**
   * Reads a tree without the rows that are gone; see {@link Rows}.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when it is damaged
   */
  static SavedTree read(
      StructureReader in,
      VectorStore store,
      Distance distance,
      TreeMethod method,
      @Nullable RowFilter standing) {
    float[] bound = new float[1];
    in.readFloats(bound, 1);
    IndexSpace space = new IndexSpace(distance, store.dimension(), bound[0]);
    VectorCodec codec = method.read(in, space.dimension());
    Calibration calibration = Calibration.read(in);
    long builtSize = in.readLong();
    long insertedSinceBuild = in.readLong();
    Node root = readNode(in, new Rows(store, new SlotRanks(store), standing, bound[0]), codec, 0);
    return new SavedTree(space, codec, calibration, root, builtSize, insertedSinceBuild);
  }

  private static @Nullable Node readNode(
      StructureReader in, Rows rows, VectorCodec codec, int depth) {
    if (depth > MAX_DEPTH) {
      throw in.damaged("a tree deeper than " + MAX_DEPTH);
    }
    int count = in.readInt(0, InnerNode.MAX_CHILDREN);
    if (count == 0) {
      Leaf leaf = Leaf.read(in, rows, codec);
      return leaf.count() == 0 ? null : leaf;
    }
    List<Node> children = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Node child = readNode(in, rows, codec, depth + 1);
      if (child != null) {
        children.add(child);
      }
    }
    return switch (children.size()) {
      case 0 -> null;
      case 1 -> children.getFirst();
      default -> InnerNode.over(-1, children.toArray(Node[]::new));
    };
  }
}
