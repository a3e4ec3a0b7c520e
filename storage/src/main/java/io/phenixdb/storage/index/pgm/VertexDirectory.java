package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The vertices of a graph: keys to dense ids, one space of ids for all vertex tables, and for each
 * vertex its row versions. An id is assigned when a vertex row or an edge first uses the key. It is
 * permanent, whether or not the row exists.
 *
 * <p>A key is a long (one column of that layout) or encoded bytes; a vertex table uses one form.
 * One writer, any number of readers without locks; {@link #forgetRows} may run beside the writer.
 */
public final class VertexDirectory {
  /** What {@link #latestRow} reports for a vertex that never had a row. */
  public static final long NO_ROW = Long.MIN_VALUE;

  private static final int KEY = 0;

  /** The latest row version, in another form: {@link #NO_ROW} is 0. */
  private static final int ROW = 8;

  private static final int TABLE = 16;
  private static final int VERTEX_BYTES = 24;

  private static final int KEY_PAGE_SHIFT = 12;
  private static final int KEY_PAGE_MASK = (1 << KEY_PAGE_SHIFT) - 1;
  private static final long[] NONE = {};

  private final GrowingRecords vertices;
  private final StoredIds[] longIds;
  private final ConcurrentHashMap<VertexKey, Integer>[] byteIds;

  /** Encoded keys by vertex, in pages; null where there is none. */
  private volatile byte[] @Nullable [][] byteKeys = {};

  private volatile int count;
  private volatile int nowhere = -1;

  /** Row versions other than the latest, oldest first, of the few vertices that have some. */
  private final ConcurrentHashMap<Integer, long[]> olderRows = new ConcurrentHashMap<>();

  /** A directory of this many vertex tables. */
  @SuppressWarnings({"unchecked", "rawtypes"})
  public VertexDirectory(int vertexTables, GraphMemory memory) {
    vertices = new GrowingRecords(memory, VERTEX_BYTES);
    longIds = new StoredIds[vertexTables];
    byteIds = new ConcurrentHashMap[vertexTables];
    for (int i = 0; i < vertexTables; i++) {
      longIds[i] = new StoredIds(memory);
      byteIds[i] = new ConcurrentHashMap<>();
    }
  }

  /** Ids given out: they are {@code 0 .. count - 1}. */
  public int count() {
    return count;
  }

  /** The id of a key, or -1. */
  public int find(int vertexTable, long key) {
    return longIds[vertexTable].get(key);
  }

  /** The id of a key, or -1. */
  public int find(int vertexTable, VertexKey key) {
    Integer id = byteIds[vertexTable].get(key);
    return id == null ? -1 : id;
  }

  /** The id of a key, a new one when it has none. Writer only. */
  public int intern(int vertexTable, long key) {
    int id = longIds[vertexTable].get(key);
    if (id < 0) {
      id = newVertex(vertexTable);
      vertices.putLong(id, KEY, key);
      count = id + 1;
      longIds[vertexTable].put(key, id);
    }
    return id;
  }

  /** The id of a key, a new one when it has none. Writer only. */
  public int intern(int vertexTable, VertexKey key) {
    Integer known = byteIds[vertexTable].get(key);
    if (known != null) {
      return known;
    }
    int id = newVertex(vertexTable);
    keyPage(id)[id & KEY_PAGE_MASK] = key.bytes();
    count = id + 1;
    byteIds[vertexTable].put(key, id);
    return id;
  }

  /**
   * The vertex at the end of edges that name none there, for want of a value. It has no key and
   * never a row. Writer only.
   */
  public int internNowhere() {
    if (nowhere < 0) {
      int id = newVertex(0);
      nowhere = id; // before the count: who meets the id must know what it is
      count = id + 1;
    }
    return nowhere;
  }

  /** What {@link #internNowhere} has given, or -1. */
  public int nowhere() {
    return nowhere;
  }

  private byte[][] keyPage(int id) {
    int number = id >> KEY_PAGE_SHIFT;
    byte[] @Nullable [][] pages = byteKeys;
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, number + 1);
    }
    byte[][] page = pages[number];
    if (page == null) {
      page = new byte[KEY_PAGE_MASK + 1][];
      pages[number] = page;
      byteKeys = pages;
    }
    return page;
  }

  private int newVertex(int vertexTable) {
    int id = count;
    if (id == Integer.MAX_VALUE - 8) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "a graph cannot have more than " + id + " vertices");
    }
    vertices.makeRoom(id);
    vertices.putInt(id, TABLE, vertexTable);
    return id;
  }

  /** The position of the vertex table that a vertex belongs to. */
  public int table(int vertex) {
    return longIds.length == 1 ? 0 : vertices.getInt(vertex, TABLE);
  }

  /** The key of a vertex whose table has long keys. */
  public long longKey(int vertex) {
    return vertices.getLong(vertex, KEY);
  }

  /** The key of a vertex whose table has encoded keys; not to be written. */
  public byte[] byteKey(int vertex) {
    int number = vertex >> KEY_PAGE_SHIFT;
    byte[] @Nullable [][] pages = byteKeys;
    byte[][] keys = number < pages.length ? pages[number] : null;
    if (keys == null) {
      throw new IllegalStateException("vertex " + vertex + " has a long key");
    }
    return keys[vertex & KEY_PAGE_MASK];
  }

  /** Makes a row the latest version of a vertex. Writer only. */
  public void addRow(int vertex, long rowId) {
    long latest = latestRow(vertex);
    if (latest != NO_ROW) {
      olderRows.merge(vertex, new long[] {latest}, VertexDirectory::concatenate);
    }
    vertices.putLongRelease(vertex, ROW, rowId ^ NO_ROW);
  }

  private static long[] concatenate(long[] rows, long[] more) {
    long[] all = Arrays.copyOf(rows, rows.length + more.length);
    System.arraycopy(more, 0, all, rows.length, more.length);
    return all;
  }

  /** The latest row version of a vertex, or {@link #NO_ROW}; it may be invisible or gone. */
  public long latestRow(int vertex) {
    return vertices.getLongAcquire(vertex, ROW) ^ NO_ROW;
  }

  /** Older row versions, to be asked after {@link #latestRow} turned out to be invisible. */
  public long[] olderRows(int vertex) {
    long[] rows = olderRows.get(vertex);
    return rows == null ? NONE : rows;
  }

  /** Forgets older versions that no snapshot can see any more. */
  public void forgetRows(LongPredicate purged) {
    for (Integer vertex : olderRows.keySet()) {
      olderRows.computeIfPresent(vertex, (key, rows) -> without(rows, purged));
    }
  }

  private static long @Nullable [] without(long[] rows, LongPredicate purged) {
    long[] rest = Arrays.stream(rows).filter(row -> !purged.test(row)).toArray();
    return rest.length == 0 ? null : rest;
  }

  /** Bytes held on the heap, keys in bytes estimated. */
  public long heapBytes() {
    long bytes = vertices.heapBytes();
    for (int i = 0; i < longIds.length; i++) {
      bytes += longIds[i].heapBytes() + byteIds[i].size() * 120L;
    }
    return bytes + olderRows.size() * 80L;
  }
}
