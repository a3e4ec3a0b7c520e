package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The edges of one edge table, both ways: an immutable compressed sparse row base a direction, and
 * a tail of recent edges, which {@link #maintain} merges into a new base.
 *
 * <p>Edges of a vertex are met in order of their arrival. Purged edges disappear with the next
 * merge; until then readers filter them by visibility. {@link #append} and {@link #purge} are
 * called by one thread, {@link #maintain} by another, readers by any.
 */
public final class Adjacency {
  /** Recent edges below which merging waits. */
  private static final int MIN_MERGE = 1024;

  /** Fraction of the base that recent or purged edges reach before they are merged. */
  private static final int MERGE_FRACTION = 8;

  /** One version of the edges. */
  public record Snapshot(EdgeRows out, EdgeRows in, EdgeTail tail) {}

  private final Object writeLock = new Object();
  private final GraphMemory memory;
  private Roaring64Bitmap purged = new Roaring64Bitmap();
  private volatile Snapshot snapshot;

  /** No edges. */
  public Adjacency(GraphMemory memory) {
    this.memory = memory;
    this.snapshot = new Snapshot(EdgeRows.EMPTY, EdgeRows.EMPTY, new EdgeTail(memory));
  }

  /** The current version; its tail may grow. */
  public Snapshot snapshot() {
    return snapshot;
  }

  /** Gives the row ids of a vertex's edges in one direction, some of which may be purged. */
  public void forEachRow(int vertex, boolean forward, LongConsumer rowIds) {
    Snapshot current = snapshot;
    EdgeRows base = forward ? current.out() : current.in();
    for (int edge = base.start(vertex); edge < base.end(vertex); edge++) {
      rowIds.accept(base.rowId(edge));
    }
    EdgeTail tail = current.tail();
    for (int edge = tail.last(vertex, forward); edge >= 0; edge = tail.previous(edge, forward)) {
      rowIds.accept(tail.rowId(edge));
    }
  }

  /** Edges held, purged ones that are not merged away included. */
  public long size() {
    Snapshot current = snapshot;
    return (long) current.out().size() + current.tail().size();
  }

  /** Bytes held on the heap. */
  public long heapBytes() {
    Snapshot current = snapshot;
    return current.out().heapBytes() + current.in().heapBytes() + current.tail().heapBytes();
  }

  /** Adds an edge. */
  public void append(int source, int destination, long rowId) {
    synchronized (writeLock) {
      if (size() >= Integer.MAX_VALUE - 8) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "an edge table of a graph cannot have more than " + size() + " rows");
      }
      snapshot.tail().append(source, destination, rowId);
    }
  }

  /** Notes edges that no snapshot can see any more. */
  public void purge(long[] rowIds, int count) {
    synchronized (writeLock) {
      for (int i = 0; i < count; i++) {
        purged.addLong(rowIds[i]);
      }
    }
  }

  /**
   * Merges the tail into the base when there is enough of it.
   *
   * @param vertexCount exclusive upper bound of the vertices of edges appended so far
   */
  public void maintain(IntSupplier vertexCount) {
    Snapshot current;
    Roaring64Bitmap dropped;
    int merged;
    synchronized (writeLock) {
      current = snapshot;
      merged = current.tail().size();
      int enough = Math.max(MIN_MERGE, current.out().size() / MERGE_FRACTION);
      if (merged < enough && purged.getLongCardinality() < enough) {
        return;
      }
      dropped = purged;
      purged = new Roaring64Bitmap();
    }
    EdgeTail tail = current.tail();
    int vertices = vertexCount.getAsInt(); // Read after the tail's size: covers its edges.
    LongPredicate gone = dropped.isEmpty() ? rowId -> false : dropped::contains;
    EdgeRows out =
        EdgeRows.merge(
            memory, new EdgeRows.Parts(current.out(), tail, merged, gone), true, vertices);
    EdgeRows in =
        EdgeRows.merge(
            memory, new EdgeRows.Parts(current.in(), tail, merged, gone), false, vertices);
    synchronized (writeLock) {
      EdgeTail rest = new EdgeTail(memory);
      for (int i = merged; i < tail.size(); i++) {
        rest.append(tail.source(i), tail.destination(i), tail.rowId(i));
        if (dropped.contains(tail.rowId(i))) {
          purged.addLong(tail.rowId(i));
        }
      }
      snapshot = new Snapshot(out, in, rest);
    }
  }

  /**
   * Writes the edges whose rows come before an id, both ways; purged ones are left out. Commits
   * continue meanwhile.
   *
   * @param vertexCount exclusive upper bound of the vertices of these edges
   */
  public void save(StructureWriter out, long rowIdLimit, int vertexCount) throws IOException {
    Snapshot current;
    Roaring64Bitmap dropped;
    int recent;
    synchronized (writeLock) {
      current = snapshot;
      recent = current.tail().size();
      dropped = new Roaring64Bitmap();
      dropped.or(purged);
    }
    for (boolean forward : new boolean[] {true, false}) {
      EdgeRows rows = forward ? current.out() : current.in();
      if (recent > 0 || !dropped.isEmpty() || rows.lastRowId() >= rowIdLimit) {
        LongPredicate gone = rowId -> rowId >= rowIdLimit || dropped.contains(rowId);
        rows =
            EdgeRows.merge(
                memory,
                new EdgeRows.Parts(rows, current.tail(), recent, gone),
                forward,
                vertexCount);
      }
      rows.save(out, vertexCount);
    }
  }

  /**
   * Takes over what {@link #save} has written, without rows that have gone since. Before anything
   * else is done with this adjacency.
   *
   * @param vertexCount exclusive upper bound of the saved edges' vertices
   * @throws DatabaseException XX001 when what was saved is damaged
   */
  public void restore(StructureReader in, int vertexCount, LongPredicate gone) {
    EdgeRows[] both = new EdgeRows[2];
    for (int i = 0; i < 2; i++) {
      EdgeRows rows = EdgeRows.restore(in, memory, vertexCount);
      EdgeRows.Parts parts = new EdgeRows.Parts(rows, new EdgeTail(memory), 0, gone);
      both[i] = rows.holdsAny(gone) ? EdgeRows.merge(memory, parts, i == 0, vertexCount) : rows;
    }
    if (both[0].size() != both[1].size()) {
      throw in.damaged(both[0].size() + " edges leave and " + both[1].size() + " arrive");
    }
    snapshot = new Snapshot(both[0], both[1], new EdgeTail(memory));
  }
}
