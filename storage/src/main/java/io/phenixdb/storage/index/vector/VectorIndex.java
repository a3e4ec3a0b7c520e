package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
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

  /** Vectors up to which every search is exact. */
  int EXACT_UP_TO = 1024;

  /** Its rows. */
  VectorStore store();

  default int dimension() {
    return store().dimension();
  }

  Distance distance();

  /** Rows held, removed ones not counted. */
  long size();

  /** What may take its large work off the processor; closed with the index. */
  default Accelerator accelerator() {
    return store().accelerator();
  }

  /** Bytes on the heap. */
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

  /** Makes {@link #maintain} train and calibrate it again, while searches continue. */
  default void retrain() {}

  /**
   * Prepares a query.
   *
   * @throws DatabaseException 22000 if it has another dimension than the vectors
   */
  default Ranking ranking(float[] query) {
    if (query.length != dimension()) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "the query vector has " + query.length + " dimensions, the index needs " + dimension());
    }
    return new Ranking(distance(), query);
  }

  /** Whether ranking every vector is what was asked for, or costs less than anything else. */
  default boolean needsAll(Ranking ranking, int k, int accuracyPercent) {
    long size = store().size();
    return accuracyPercent >= 100
        || size <= EXACT_UP_TO
        || k * 4L >= size
        || ranking.isDirectionless();
  }

  /** The {@code k} nearest accepted rows, fewer only when fewer exist. */
  VectorMatches nearest(float[] query, int k, SearchTarget target, RowFilter filter);

  /** The same at the calibrated effort for an accuracy. */
  default VectorMatches nearest(float[] query, int k, int accuracyPercent, RowFilter filter) {
    return nearest(query, k, SearchTarget.of(accuracyPercent), filter);
  }

  /**
   * The {@code k} nearest accepted rows that pass another filter too, which is asked about
   * candidates in between.
   *
   * @param filter asked first
   * @return null when {@code asked} should be evaluated on all rows first: it passes few near the
   *     query, or this search would look at every row
   */
  default @Nullable VectorMatches nearestAsking(
      float[] query, int k, SearchTarget target, RowFilter filter, BatchFilter asked) {
    return target.accuracyPercent() >= 100
        ? null
        : new SearchThenFilter(this, filter, asked).nearest(query, k, target);
  }

  /** All accepted rows at a distance of at most {@code radius}; exact. */
  default VectorMatches within(float[] query, double radius, RowFilter filter) {
    return store().within(ranking(query), radius, filter);
  }

  /**
   * How much its structure has changed since it was made or restored, in rows; a measurement counts
   * as a change of all. Grows with the changes that {@link #save} would write; 0 while saving is
   * not worthwhile.
   */
  long structureChanges();

  /**
   * Writes the structure, without the vectors, so that {@link #restore} need not build it. Searches
   * and additions continue meanwhile.
   */
  void save(StructureWriter out) throws IOException;

  /**
   * Fills this empty index with rows in their saved positions. Saved rows that are missing are left
   * out, and new ones are added to the structure.
   *
   * @param in what an index of the same dimension, distance and options has saved
   * @param rows adds all rows by {@link #add} or {@link VectorStore#addStored} when it is called
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when what was saved is damaged: the
   *     index holds all rows then and has built its structure itself
   */
  void restore(StructureReader in, Runnable rows);

  /** As {@link #restore} for version 2 of the file format, which has no codes of COLD rows. */
  default void restoreVersion2(StructureReader in, Runnable rows) {
    restore(in, rows);
  }

  /**
   * Fills this index, which is empty, from a tree in version 1 of the file format.
   *
   * @param standing the rows of the table; those that the file lacks are not added
   */
  default void importTree(StructureReader in, RowFilter standing) {}

  /**
   * Takes the links of an HNSW graph in version 1 of the file format, after all rows were added.
   */
  default void importGraph(StructureReader in) {}

  @Override
  void close();
}
