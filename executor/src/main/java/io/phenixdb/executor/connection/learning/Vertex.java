package io.phenixdb.executor.connection.learning;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.GraphReader;

/**
 * A vertex that a query has returned.
 *
 * @param table the position of its vertex table in the graph
 * @param key one row
 */
record Vertex(int table, Batch key) {
  /** Its dense id, or -1 if it is gone. */
  int idIn(GraphReader graph) {
    int[] id = new int[1];
    graph.vertexIds(table, key, id);
    return id[0];
  }
}
