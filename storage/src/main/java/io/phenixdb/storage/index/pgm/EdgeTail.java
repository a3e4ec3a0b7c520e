package io.phenixdb.storage.index.pgm;

/**
 * Recent edges in order of arrival, chained by source and by destination, newest first. Grows only;
 * one writer (under the adjacency's lock), any number of readers without locks.
 */
public final class EdgeTail {
  private static final int ROW_ID = 0;
  private static final int SOURCE = 8;
  private static final int DESTINATION = 12;
  private static final int PREVIOUS_BY_SOURCE = 16;
  private static final int PREVIOUS_BY_DESTINATION = 20;
  private static final int EDGE_BYTES = 24;

  private final StoredIds lastBySource;
  private final StoredIds lastByDestination;
  private final GrowingRecords edges;
  private volatile int size;

  /** No edges. */
  public EdgeTail(GraphMemory memory) {
    this.lastBySource = new StoredIds(memory);
    this.lastByDestination = new StoredIds(memory);
    this.edges = new GrowingRecords(memory, EDGE_BYTES);
  }

  void append(int source, int destination, long rowId) {
    int edge = size;
    edges.makeRoom(edge);
    edges.putInt(edge, SOURCE, source);
    edges.putInt(edge, DESTINATION, destination);
    edges.putLong(edge, ROW_ID, rowId);
    edges.putInt(edge, PREVIOUS_BY_SOURCE, lastBySource.get(source));
    edges.putInt(edge, PREVIOUS_BY_DESTINATION, lastByDestination.get(destination));
    size = edge + 1;
    lastBySource.put(source, edge);
    lastByDestination.put(destination, edge);
  }

  /** Edges held. */
  public int size() {
    return size;
  }

  /** The newest edge of a vertex, or -1. */
  public int last(int vertex, boolean forward) {
    return size == 0 ? -1 : (forward ? lastBySource : lastByDestination).get(vertex);
  }

  /** The edge of the same vertex before an edge, or -1. */
  public int previous(int edge, boolean forward) {
    return edges.getInt(edge, forward ? PREVIOUS_BY_SOURCE : PREVIOUS_BY_DESTINATION);
  }

  /** The source of an edge. */
  public int source(int edge) {
    return edges.getInt(edge, SOURCE);
  }

  /** The destination of an edge. */
  public int destination(int edge) {
    return edges.getInt(edge, DESTINATION);
  }

  /** The row id of an edge. */
  public long rowId(int edge) {
    return edges.getLong(edge, ROW_ID);
  }

  long heapBytes() {
    return edges.heapBytes() + lastBySource.heapBytes() + lastByDestination.heapBytes();
  }
}
