package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.util.BitSet;

/**
 * A graph in a file: the number of nodes, their row ids and levels, where searches begin, then each
 * node's links, level by level. Nodes are numbered in the file's order. The vectors are not in it.
 * The format is in docs/formats/vector-index.md.
 */
final class SavedGraph {
  private static final int MAX_LEVEL = 30;
  private static final int MAX_NODES = Integer.MAX_VALUE - 8;

  /** Row ids that no table gives, for nodes whose rows are gone. */
  private static final long FIRST_GONE = VectorStore.EMPTY + 1;

  private SavedGraph() {}

  /** Writes the nodes that are set; their links stay as they are meanwhile. */
  static void write(StructureWriter out, VectorStore store, LinkGraph graph, BitSet nodes)
      throws IOException {
    int count = nodes.cardinality();
    int[] numbers = new int[store.end()];
    int[] slots = nodes.stream().toArray();
    long[] rowIds = new long[count];
    int[] levels = new int[count];
    for (int i = 0; i < count; i++) {
      numbers[slots[i]] = i;
      rowIds[i] = store.rowId(slots[i]);
      levels[i] = graph.level(slots[i]);
    }
    out.writeInt(count);
    out.writeLongs(rowIds, count);
    out.writeInts(levels, count);
    if (count == 0) {
      return;
    }
    out.writeInt(numbers[graph.entry().slot()]);
    int[] links = new int[graph.capacity(0)];
    for (int slot : slots) {
      for (int level = 0; level <= graph.level(slot); level++) {
        int linked = graph.links(slot, level, links);
        for (int i = 0; i < linked; i++) {
          links[i] = numbers[links[i]];
        }
        out.writeInt(linked);
        out.writeInts(links, linked);
      }
    }
  }

  /**
   * Reads a graph over the rows that a store holds.
   *
   * @param graph empty
   * @param nodes receives the slots of all nodes
   * @param gone receives those whose rows the store does not hold: a repair must take them out
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when it is damaged
   */
  static void read(
      StructureReader in, VectorStore store, LinkGraph graph, BitSet nodes, BitSet gone) {
    int count = in.readInt(0, MAX_NODES);
    if (count == 0) {
      return;
    }
    long[] rowIds = new long[count];
    int[] slots = new int[count];
    int[] levels = new int[count];
    in.readLongs(rowIds, count);
    in.readInts(levels, count);
    for (int i = 0; i < count; i++) {
      slots[i] = rowIds[i] == VectorStore.EMPTY ? -1 : store.find(rowIds[i]);
      if (slots[i] < 0) {
        slots[i] = store.add(FIRST_GONE + i, new float[store.dimension()], 0);
        store.retire(FIRST_GONE + i, slots[i]);
        gone.set(slots[i]);
      }
      if (levels[i] < 0 || levels[i] > MAX_LEVEL || nodes.get(slots[i])) {
        throw in.damaged("node " + i + " cannot be right");
      }
      nodes.set(slots[i]);
      graph.addNode(slots[i], levels[i]);
    }
    int entry = slots[in.readInt(0, count - 1)];
    int[] links = new int[graph.capacity(0)];
    for (int i = 0; i < count; i++) {
      for (int level = 0; level <= levels[i]; level++) {
        int linked = in.readInt(0, graph.capacity(level));
        in.readInts(links, linked);
        for (int j = 0; j < linked; j++) {
          if (links[j] < 0 || links[j] >= count || levels[links[j]] < level) {
            throw in.damaged("node " + i + " has a link that leads nowhere");
          }
          links[j] = slots[links[j]];
        }
        graph.setLinks(slots[i], level, links, linked);
      }
    }
    graph.setEntry(entry, graph.level(entry));
  }
}
