package io.phenixdb.storage.index.vector;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A mutable nearest-neighbour index over committed row versions; RPI, HNSW, IVF-PQ and the exact
 * scan implement it.
 *
 * <p>The index proposes, visibility decides: every search takes a {@link RowFilter} and widens
 * until {@code k} accepted rows are found or all rows have been seen. Searches run concurrently
 * with one writer; {@code add}, {@code remove} and {@code bulkLoad} are called by one thread at a
 * time. A search sees every row whose {@code add} returned before the search began (a bounded,
 * exactly scanned fresh list holds what has not yet moved into the structure).
 */
public interface VectorIndex extends AutoCloseable {

  int dimension();

  Distance distance();

  /** Rows held, removed ones not counted. */
  long size();

  /** What may take its large work off the processor; closed with the index. */
  Accelerator accelerator();

  /** Bytes held in memory. */
  long memoryBytes();

  /** What it is doing, and what it knows about searches of an accuracy of 1 to 100 percent. */
  VectorIndexStatus status(int accuracyPercent);

  /**
   * Adds rows.
   *
   * @param rowIds ids never added before
   * @param values row-major components, {@code count * dimension}
   */
  void add(long[] rowIds, float[] values, int count);

  /**
   * Takes many rows at once, which an index may leave to {@link #maintain} to arrange.
   *
   * @param rows adds them by {@link #add} when it is called
   */
  default void load(Runnable rows) {
    rows.run();
  }

  /** Removes a row that no snapshot can see any more; unknown ids are ignored. */
  void remove(long rowId);

  /**
   * Moves fresh rows into the structure (splits and merges included), a bounded number at a time;
   * called by a background thread, again and again.
   */
  void maintain();

  /** The entries that came after it was trained; 0 if it needs no training. */
  default long addedSinceTraining() {
    return 0;
  }

  /** Makes {@link #maintain} train and calibrate it again, while searches go on. */
  default void retrain() {}

  /**
   * Lets the index read the vectors of COLD rows from the table instead of keeping copies. Called
   * by the background thread whenever rows have come to that tier or left it; an index that reads
   * vectors at every step may keep its copies.
   */
  default void follow(TableVectors vectors) {}

  /**
   * Whether {@link #restore} does without the vectors of COLD rows, which {@link #follow} has told
   * it of.
   */
  default boolean restoresColdRows() {
    return false;
  }

  /** Whether a row was added and not removed. */
  boolean holds(long rowId);

  /**
   * The {@code k} nearest accepted rows, fewer only when fewer exist.
   *
   * @param accuracyPercent recall to aim for, 1 to 99; 100 means exact
   */
  VectorMatches nearest(float[] query, int k, int accuracyPercent, RowFilter filter);

  /**
   * The {@code k} nearest accepted rows that pass another filter too, which is asked about
   * candidates in between.
   *
   * @param filter asked first
   * @return null when {@code asked} had better be put to all rows before: it passes few near the
   *     query, or this search would look at every row
   */
  default @Nullable VectorMatches nearestAsking(
      float[] query, int k, int accuracyPercent, RowFilter filter, BatchFilter asked) {
    return accuracyPercent >= 100
        ? null
        : new SearchThenFilter(this, filter, asked).nearest(query, k, accuracyPercent);
  }

  /**
   * The {@code k} nearest accepted ones of some rows, ranked exactly; for filters that leave few.
   * Ids that the index does not hold are passed over.
   */
  VectorMatches nearestAmong(float[] query, int k, long[] rowIds, int count, RowFilter filter);

  /** All accepted rows at a distance of at most {@code radius}; exact. */
  VectorMatches within(float[] query, double radius, RowFilter filter);

  /**
   * How much its structure has changed since it was made or restored, in rows; a measurement counts
   * as a change of all. It grows with what {@link #save} would write anew, and is 0 while there is
   * nothing that is worth it.
   */
  long structureChanges();

  /**
   * Writes the structure, without the vectors, so that {@link #restore} need not build it. Searches
   * and additions go on meanwhile.
   */
  void save(StructureWriter out) throws IOException;

  /**
   * Fills this index, which is empty, with rows that lie as they were saved. Saved rows that do not
   * come are left out, others are added to the structure.
   *
   * @param in what an index of the same dimension, distance and options has saved
   * @param rows adds all rows by {@link #add} when it is called
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when what was saved is damaged: the
   *     index holds all rows then and has built its structure itself
   */
  void restore(StructureReader in, Runnable rows);

  @Override
  void close();
}
