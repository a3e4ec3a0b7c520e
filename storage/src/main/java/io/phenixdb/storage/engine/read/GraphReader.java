package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.List;

/**
 * A property graph's adjacency as one transaction sees it: base and recent edges filtered by
 * visibility, merged with the transaction's own edges. Confined to the transaction's thread
 * (analytics may use more inside).
 *
 * <p>Vertices are dense ids, {@code 0 .. vertexLimit() - 1}, one space for all vertex tables of the
 * graph; ids of vertices without a visible row exist but are never returned. Edges are (edge table
 * position, row id of the edge's row).
 */
public interface GraphReader {

  /** Exclusive upper bound of dense ids. */
  int vertexLimit();

  /** Two readers give a committed vertex the same id if they return the same object. */
  Object vertexIdSpace();

  /**
   * Dense ids of vertices by key.
   *
   * @param vertexTable position among the graph's vertex tables
   * @param keys one column a key column
   * @param ids receives an id for each row, -1 when no visible vertex has the key
   */
  void vertexIds(int vertexTable, Batch keys, int[] ids);

  /** The position of the vertex table that a vertex belongs to. */
  int vertexTable(int vertex);

  /**
   * Row ids of visible vertices of one vertex table, {@code TableReader.NO_ROW} where there is
   * none.
   */
  void vertexRows(int[] vertices, int count, long[] rowIds);

  /** The key columns of vertices of one vertex table. */
  Batch vertexKeys(int vertexTable, int[] vertices, int count);

  /**
   * Appends every visible edge of the given vertices that passes the filter.
   *
   * @param out receives (position in {@code vertices}, neighbour, edge table, edge row id), grouped
   *     by position
   */
  void expand(int[] vertices, int count, EdgeFilter filter, Expansion out);

  /** As {@link #expand} for one vertex, with only the edges that lead to one neighbour. */
  default void expandTo(int vertex, int neighbor, EdgeFilter filter, Expansion out) {
    int first = out.count();
    expand(new int[] {vertex}, 1, filter, out);
    out.retain(first, edge -> out.neighbors()[edge] == neighbor);
  }

  /** The graph as path searches over patterns see it. */
  GraphTopology topology();

  /**
   * The visible vertices of some vertex tables and the edges between them as arrays, for algorithms
   * over the whole graph: vertices in the order of their tables, then of their keys.
   *
   * @param withRows whether the edges' tables and rows are kept
   * @param guard asked while the graph is read, and by the algorithms later
   */
  DenseGraph dense(
      EdgeFilter filter, List<Integer> vertexTables, boolean withRows, SearchGuard guard);

  /**
   * The edges of one edge table as arrays. The vertices are all visible ones of the graph, the same
   * in the same order for every edge table.
   *
   * @param guard asked while the edges are read, and by what is computed later
   */
  DenseGraph edges(int edgeTable, SearchGuard guard);

  /** The visible vertices of some vertex tables, in the order of {@link #compareVertices}. */
  int[] vertices(List<Integer> vertexTables);

  /** Compares two vertices by their tables, then by their keys. */
  int compareVertices(int one, int other);

  /**
   * The edges of a subgraph, weighted by their learned probabilities. They are not grouped by
   * vertex.
   *
   * @param atMillis as for {@link #learnedEdges}
   */
  EdgeSource likelyEdges(GraphTopology subgraph, EdgeFilter filter, long atMillis);

  /**
   * How likely the edges of an edge table are to lead on.
   *
   * @param atMillis the moment, in milliseconds since 1970: what was not used is forgotten
   */
  LearnedEdges learnedEdges(int edgeTable, long atMillis);
}
