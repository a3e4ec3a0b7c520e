package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.VectorStore;

/**
 * Reads the lowest level of an HNSW graph in version 1 of the file format as a graph without codes.
 */
final class HnswImport {
  private static final int CALIBRATION_LEVELS = 4;

  private HnswImport() {}

  static Graph read(StructureReader in, VectorStore store, IndexSpace space, GraphOptions options) {
    in.readInts(new int[CALIBRATION_LEVELS], CALIBRATION_LEVELS);
    in.readLongs(new long[CALIBRATION_LEVELS], CALIBRATION_LEVELS);
    Graph graph = new Graph(store, options, space, null, Nodes.read(in));
    int[] levels = new int[graph.nodes().count()];
    if (levels.length > 0) {
      in.readInts(levels, levels.length);
      var _ = in.readInt(0, levels.length - 1); // The entry node.
      graph.link(records -> readLinks(in, levels, records));
    }
    return graph;
  }

  private static Graph.Links readLinks(StructureReader in, int[] levels, Records records) {
    records.reserve(levels.length);
    int[] list = new int[records.stride()];
    for (int node = 0; node < levels.length; node++) {
      for (int level = 0; level <= levels[node]; level++) {
        int count = in.readInt(0, list.length);
        for (int i = 0; i < count; i++) {
          list[i] = in.readInt(0, levels.length - 1) + 1;
        }
        records.write(node, list, 0, level == 0 ? count : 0);
      }
    }
    return new Graph.Links(records, levels.length, GraphBuild.entries(levels.length));
  }
}
