package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.function.LongPredicate;

/**
 * Edges in one direction as compressed sparse rows: the edges of vertex {@code v} are {@code
 * start(v) .. end(v) - 1}. Immutable.
 */
public final class EdgeRows {
  static final EdgeRows EMPTY = new EdgeRows(GraphMemory.HEAP, 0, 0);

  /** Numbers that are converted together when they are saved and restored. */
  private static final int CHUNK = 1 << 13;

  private final int vertices;
  private final int size;
  private final MemorySegment offsets;
  private final MemorySegment neighbors;
  private final MemorySegment rowIds;
  private long lastRowId;

  /** Room for edges. */
  private EdgeRows(GraphMemory memory, int vertices, int size) {
    this(vertices, size, memory.allocate(4L * (vertices + 1L)), memory);
  }

  private EdgeRows(int vertices, int size, MemorySegment offsets, GraphMemory memory) {
    this.vertices = vertices;
    this.size = size;
    this.offsets = offsets;
    this.neighbors = memory.allocate(4L * size);
    this.rowIds = memory.allocate(8L * size);
  }

  private static int getInt(MemorySegment ints, int index) {
    return ints.get(ValueLayout.JAVA_INT, 4L * index);
  }

  private static void putInt(MemorySegment ints, int index, int value) {
    ints.set(ValueLayout.JAVA_INT, 4L * index, value);
  }

  private void put(int edge, int neighbor, long rowId) {
    putInt(neighbors, edge, neighbor);
    putRowId(edge, rowId);
  }

  private void putRowId(int edge, long rowId) {
    rowIds.set(ValueLayout.JAVA_LONG, 8L * edge, rowId);
    lastRowId = Math.max(lastRowId, rowId);
  }

  /** Edges held. */
  public int size() {
    return size;
  }

  /** Where a vertex's edges start. */
  public int start(int vertex) {
    return vertex < vertices ? getInt(offsets, vertex) : 0;
  }

  /** Where a vertex's edges end. */
  public int end(int vertex) {
    return vertex < vertices ? getInt(offsets, vertex + 1) : 0;
  }

  /** The number of edges at the vertices in a range of an array. */
  public long edgesAt(int[] some, int from, int to) {
    long edges = 0;
    for (int i = from; i < to; i++) {
      edges += end(some[i]) - start(some[i]);
    }
    return edges;
  }

  /** The vertex at the other end of an edge. */
  public int neighbor(int edge) {
    return getInt(neighbors, edge);
  }

  /** The row id of an edge. */
  public long rowId(int edge) {
    return rowIds.get(ValueLayout.JAVA_LONG, 8L * edge);
  }

  /** The largest row id, 0 when there is no edge. */
  long lastRowId() {
    return lastRowId;
  }

  /** Whether a condition holds for some row id. */
  boolean holdsAny(LongPredicate condition) {
    for (int edge = 0; edge < size; edge++) {
      if (condition.test(rowId(edge))) {
        return true;
      }
    }
    return false;
  }

  long heapBytes() {
    return GraphMemory.heapBytes(offsets)
        + GraphMemory.heapBytes(neighbors)
        + GraphMemory.heapBytes(rowIds);
  }

  /** What {@link #merge} puts together. */
  record Parts(EdgeRows base, EdgeTail tail, int tailCount, LongPredicate dropped) {}

  /**
   * Base and tail together, without dropped rows; each vertex's edges stay in order of arrival.
   *
   * @param forward whether edges are found by their source
   */
  static EdgeRows merge(GraphMemory memory, Parts parts, boolean forward, int vertexCount) {
    EdgeRows base = parts.base();
    EdgeTail tail = parts.tail();
    LongPredicate dropped = parts.dropped();
    MemorySegment offsets = memory.allocate(4L * (vertexCount + 1L));
    for (int vertex = 0; vertex < base.vertices; vertex++) {
      int count = 0;
      for (int edge = base.start(vertex); edge < base.end(vertex); edge++) {
        count += dropped.test(base.rowId(edge)) ? 0 : 1;
      }
      putInt(offsets, vertex + 1, count);
    }
    for (int i = 0; i < parts.tailCount(); i++) {
      if (!dropped.test(tail.rowId(i))) {
        int vertex = forward ? tail.source(i) : tail.destination(i);
        putInt(offsets, vertex + 1, getInt(offsets, vertex + 1) + 1);
      }
    }
    for (int vertex = 0; vertex < vertexCount; vertex++) {
      putInt(offsets, vertex + 1, getInt(offsets, vertex) + getInt(offsets, vertex + 1));
    }
    EdgeRows merged = new EdgeRows(vertexCount, getInt(offsets, vertexCount), offsets, memory);
    MemorySegment next = memory.allocate(4L * vertexCount);
    MemorySegment.copy(offsets, 0, next, 0, 4L * vertexCount);
    for (int vertex = 0; vertex < base.vertices; vertex++) {
      int at = getInt(next, vertex);
      for (int edge = base.start(vertex); edge < base.end(vertex); edge++) {
        if (!dropped.test(base.rowId(edge))) {
          merged.put(at++, base.neighbor(edge), base.rowId(edge));
        }
      }
      putInt(next, vertex, at);
    }
    for (int i = 0; i < parts.tailCount(); i++) {
      if (!dropped.test(tail.rowId(i))) {
        int vertex = forward ? tail.source(i) : tail.destination(i);
        int at = getInt(next, vertex);
        putInt(next, vertex, at + 1);
        merged.put(at, forward ? tail.destination(i) : tail.source(i), tail.rowId(i));
      }
    }
    return merged;
  }

  /**
   * Writes the edges as {@code docs/formats/graph-index.md} says.
   *
   * @param vertexCount exclusive upper bound of their vertices
   */
  void save(StructureWriter out, int vertexCount) throws IOException {
    int saved = Math.min(vertexCount, vertices);
    out.writeInt(saved);
    writeInts(out, offsets, saved + 1);
    writeInts(out, neighbors, size);
    boolean narrow = lastRowId <= Integer.MAX_VALUE;
    out.writeInt(narrow ? Integer.BYTES : Long.BYTES);
    int[] ints = new int[CHUNK];
    long[] longs = new long[CHUNK];
    for (int start = 0; start < size; start += CHUNK) {
      int count = Math.min(CHUNK, size - start);
      for (int i = 0; i < count; i++) {
        longs[i] = rowId(start + i);
        ints[i] = (int) longs[i];
      }
      if (narrow) {
        out.writeInts(ints, count);
      } else {
        out.writeLongs(longs, count);
      }
    }
  }

  private static void writeInts(StructureWriter out, MemorySegment from, int size)
      throws IOException {
    int[] chunk = new int[CHUNK];
    for (int start = 0; start < size; start += CHUNK) {
      int count = Math.min(CHUNK, size - start);
      MemorySegment.copy(from, ValueLayout.JAVA_INT, 4L * start, chunk, 0, count);
      out.writeInts(chunk, count);
    }
  }

  /**
   * Reads what {@link #save} has written.
   *
   * @param vertexCount exclusive upper bound of all vertices
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when it cannot be right
   */
  static EdgeRows restore(StructureReader in, GraphMemory memory, int vertexCount) {
    int vertices = in.readInt(0, vertexCount);
    MemorySegment offsets = memory.allocate(4L * (vertices + 1L));
    readInts(in, offsets, vertices + 1);
    for (int vertex = 1; vertex <= vertices; vertex++) {
      if (getInt(offsets, vertex) < getInt(offsets, vertex - 1)) {
        throw in.damaged("the edges of vertex " + (vertex - 1) + " end before they start");
      }
    }
    if (getInt(offsets, 0) != 0) {
      throw in.damaged("the first edge has number " + getInt(offsets, 0));
    }
    EdgeRows rows = new EdgeRows(vertices, getInt(offsets, vertices), offsets, memory);
    readInts(in, rows.neighbors, rows.size);
    for (int edge = 0; edge < rows.size; edge++) {
      if (rows.neighbor(edge) < 0 || rows.neighbor(edge) >= vertexCount) {
        throw in.damaged("an edge leads to vertex " + rows.neighbor(edge) + " of " + vertexCount);
      }
    }
    boolean narrow = in.readInt(Integer.BYTES, Long.BYTES) != Long.BYTES;
    int[] ints = new int[CHUNK];
    long[] longs = new long[CHUNK];
    for (int start = 0; start < rows.size; start += CHUNK) {
      int count = Math.min(CHUNK, rows.size - start);
      if (narrow) {
        in.readInts(ints, count);
      } else {
        in.readLongs(longs, count);
      }
      for (int i = 0; i < count; i++) {
        rows.putRowId(start + i, narrow ? ints[i] : longs[i]);
      }
    }
    return rows;
  }

  private static void readInts(StructureReader in, MemorySegment into, int size) {
    int[] chunk = new int[CHUNK];
    for (int start = 0; start < size; start += CHUNK) {
      int count = Math.min(CHUNK, size - start);
      in.readInts(chunk, count);
      MemorySegment.copy(chunk, 0, into, ValueLayout.JAVA_INT, 4L * start, count);
    }
  }
}
