package io.phenixdb.executor.operator.explain;

import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** The measurements of one operator in one execution. Confined to the statement's thread. */
public final class OperatorProfile {
  private final ScanStatistics scan = new ScanStatistics();
  private long rows;
  private long batches;
  private long nanos;
  private long opens;
  private long vectorsScanned;
  private long vectorsRanked;
  private long edges;
  private long spilledBytes;
  private long parts;
  private boolean vectorCounted;
  private boolean edgesCounted;
  private Narrowing narrowing = Narrowing.NONE;

  /** How joins above an operator have reduced its rows, in ascending strength. */
  public enum Narrowing {
    NONE,
    /** A scan has skipped the blocks outside of a range of keys. */
    BLOCKS,
    /** Single rows without a partner were left out. */
    ROWS;

    /** The stronger one. */
    public Narrowing and(Narrowing other) {
      return other.compareTo(this) > 0 ? other : this;
    }
  }

  /** Adds the time of one call of the cursor, inputs included. */
  public void addNanos(long elapsedNanos) {
    nanos += elapsedNanos;
  }

  /** Adds a batch that the operator returned. */
  public void addBatch(int size) {
    rows += size;
    batches++;
  }

  /** Adds what another thread has counted for the same operator; its time is added as well. */
  public void add(OperatorProfile other) {
    scan.add(other.scan);
    rows += other.rows;
    batches += other.batches;
    nanos += other.nanos;
    opens += other.opens;
    vectorsScanned += other.vectorsScanned;
    vectorsRanked += other.vectorsRanked;
    edges += other.edges;
    spilledBytes += other.spilledBytes;
    parts += other.parts;
    vectorCounted |= other.vectorCounted;
    edgesCounted |= other.edgesCounted;
    narrowing = narrowing.and(other.narrowing);
  }

  /** Writes the counts that an operator of a fragment can have, apart from {@link #scan}. */
  public void writeCounts(LongConsumer out) {
    LongStream.of(rows, batches, nanos, opens, spilledBytes, parts).forEach(out);
    out.accept(List.of(Narrowing.values()).indexOf(narrowing));
  }

  /** Adds what {@link #writeCounts} has written. */
  public void addCounts(PrimitiveIterator.OfLong in) {
    rows += in.nextLong();
    batches += in.nextLong();
    nanos += in.nextLong();
    opens += in.nextLong();
    spilledBytes += in.nextLong();
    parts += in.nextLong();
    narrow(Narrowing.values()[(int) in.nextLong()]);
  }

  /** Counts one opening of the operator. */
  public void addOpen() {
    opens++;
  }

  /** Notes that the operator runs with the filters of joins. */
  public void narrow(Narrowing more) {
    narrowing = narrowing.and(more);
  }

  /** The strongest reduction in any opening. */
  public Narrowing narrowing() {
    return narrowing;
  }

  /** Adds the candidates of a vector search. */
  public void addVectors(long scanned, long ranked) {
    vectorCounted = true;
    vectorsScanned += scanned;
    vectorsRanked += ranked;
  }

  /** Adds edges that a graph operator touched. */
  public void addEdges(long count) {
    edgesCounted = true;
    edges += count;
  }

  /** Counts the parts that the operator's result was cut into for several threads. */
  public void addParts(int count) {
    parts += count;
  }

  /** Parts that threads could read at the same time; 0 when one thread read all. */
  public long parts() {
    return parts;
  }

  /** Adds bytes that the operator wrote to temporary files. */
  public void addSpilled(long bytes) {
    spilledBytes += bytes;
  }

  /** Bytes that the operator wrote to temporary files. */
  public long spilledBytes() {
    return spilledBytes;
  }

  /** Rows, bytes and blocks read, per tier. */
  public ScanStatistics scan() {
    return scan;
  }

  public long rows() {
    return rows;
  }

  public long batches() {
    return batches;
  }

  /** Time in the operator, its inputs included, of all threads together. */
  public long nanos() {
    return nanos;
  }

  public long opens() {
    return opens;
  }

  public long vectorsScanned() {
    return vectorsScanned;
  }

  public long vectorsRanked() {
    return vectorsRanked;
  }

  public long edges() {
    return edges;
  }

  /** Whether the operator searched vectors. */
  public boolean countsVectors() {
    return vectorCounted;
  }

  /** Whether the operator walked edges. */
  public boolean countsEdges() {
    return edgesCounted;
  }
}
