package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A structure that follows committed rows of one or more tables: a vector index or a graph's
 * adjacency.
 *
 * <p>The engine calls it from {@code apply}, one commit at a time; on creation and on opening it
 * feeds the rows of a scan through {@link #rowsCommitted}. Row ids are stable, so it is not
 * notified of flushes, compactions or tier moves.
 */
public interface DerivedIndex extends AutoCloseable {

  /** Ids of the tables that it follows. */
  java.util.Set<Long> tableIds();

  /**
   * Takes the rows that stand when it is made. What it leaves to {@link #maintain} does not keep
   * commits waiting.
   *
   * @param rows gives it all of them by {@link #rowsCommitted} when it is called
   */
  default void load(Runnable rows) {
    rows.run();
  }

  /**
   * Rows became committed.
   *
   * @param rowIds ids of the rows of {@code rows}, in order
   * @param rows every column of the table, in order of ordinals
   */
  void rowsCommitted(long tableId, long[] rowIds, Batch rows);

  /** Row versions that no live snapshot can see any more. */
  void rowsPurged(long tableId, long[] rowIds, int count);

  /**
   * Background work: move fresh entries into the base structure. Called by one background thread,
   * never inside a commit.
   */
  void maintain();

  /** The entries that came after it was trained; 0 if it needs no training. */
  default long addedSinceTraining() {
    return 0;
  }

  /** Makes {@link #maintain} train and calibrate it again, while searches continue. */
  default void retrain() {}

  /** Tells it where the tables' rows are, before it is loaded or restored. */
  default void follow(StoredRows rows) {}

  /**
   * Returns what takes the new rows of a commit that also ends rows, in place of {@link
   * #rowsCommitted}. An index may give them the entries of the ended ones.
   */
  default BiConsumer<long[], Batch> replacing(long tableId, Iterable<long[]> ended) {
    return (rowIds, rows) -> rowsCommitted(tableId, rowIds, rows);
  }

  /** The rows that a partial index is given; null for all. */
  default @Nullable RowPredicate predicate() {
    return null;
  }

  /** Whether it reads a column of a table; those that it does not may come as NULLs. */
  default boolean reads(long tableId, int column) {
    return true;
  }

  /**
   * How much of what {@link #save} writes is new since the index was made or restored, counted in
   * entries; 0 where there is nothing that is worth a file.
   */
  default long unsavedChanges() {
    return 0;
  }

  /** How many entries {@link #save} writes. */
  default long savedEntries() {
    return info().entries();
  }

  /** Writes what it has built, without what the tables hold. Commits continue meanwhile. */
  default void save(StructureWriter out) throws IOException {}

  /**
   * Fills this index, which is empty, as it was saved.
   *
   * @param rows gives it the rows that it asks for
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when what was saved is damaged or of
   *     another index; if all rows were given by then, this one has built itself over them
   */
  default void restore(StructureReader saved, RowFeed rows) {
    rows.all();
  }

  /** A comparison with its tables' rows; null if only the number of entries can be compared. */
  default @Nullable RowComparison comparison() {
    return null;
  }

  /** Bytes held in memory. */
  long memoryBytes();

  /**
   * Its size and state, for {@code sys.vector_indexes}, metrics and checks. The entries of a vector
   * index are row versions with a vector that were fed and not purged; those of a graph are edge
   * rows.
   */
  DerivedIndexInfo info();

  @Override
  void close();
}
