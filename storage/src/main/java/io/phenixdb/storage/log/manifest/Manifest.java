package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.catalog.CatalogContents;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.PendingColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a database at a checkpoint; later changes are in the log. Its components are the
 * members of MANIFEST.json: renaming one changes the format.
 *
 * @param generation grows with each manifest
 * @param applied the last log record whose effects are in here
 * @param timestamp of the last commit in here
 * @param nextObjectId above every id in the catalog
 * @param databaseId 32 random hexadecimal digits that tell this database from all others, also from
 *     those restored from its backups; null in manifests of earlier releases
 * @param indexes what vector indexes have saved; an index without a file is built at opening
 * @param approximateJoins whether {@code exact_search} is off by default; false in a database that
 *     an earlier release created
 */
public record Manifest(
    long generation,
    LogPosition applied,
    long timestamp,
    long nextObjectId,
    CatalogContents catalog,
    List<SequenceAdvance> sequences,
    List<TableFiles> tables,
    @Nullable String databaseId,
    List<IndexFile> indexes,
    boolean approximateJoins) {
  public Manifest {
    sequences = List.copyOf(sequences);
    tables = List.copyOf(tables);
    indexes = List.copyOf(indexes);
  }

  /** The same state as that of another database. */
  public Manifest withDatabaseId(String id) {
    return ofCopy(id, applied);
  }

  /** The same state as that of another database, whose log continues after a position. */
  public Manifest ofCopy(String id, LogPosition position) {
    return changed(copy -> {
      copy.applied = position;
      copy.databaseId = id;
    });
  }

  /** The same state with sequences that resume elsewhere. */
  public Manifest withSequences(List<SequenceAdvance> positions) {
    return changed(copy -> copy.sequences = positions);
  }

  /** The same state as the start of a branch in memory, whose log is empty. */
  public Manifest ofBranch(String id, long freeObjectId, List<SequenceAdvance> positions) {
    return new Manifest(
        generation,
        LogPosition.START,
        timestamp,
        freeObjectId,
        catalog,
        positions,
        tables,
        id,
        indexes,
        approximateJoins);
  }

  /** The same state without some segments. */
  public Manifest without(Predicate<SegmentFiles> lost) {
    List<TableFiles> left = new ArrayList<>();
    for (TableFiles table : tables) {
      List<SegmentFiles> segments =
          table.segments().stream().filter(segment -> !lost.test(segment)).toList();
      left.add(
          new TableFiles(table.tableId(), table.frozenBelow(), segments, table.pendingColumns()));
    }
    return changed(copy -> copy.tables = left);
  }

  /** The same with only some of its index files. */
  public Manifest withIndexes(Predicate<IndexFile> kept) {
    return changed(copy -> copy.indexes = indexes.stream().filter(kept).toList());
  }

  /**
   * The structure of a vector index.
   *
   * @param indexId the id of its definition
   * @param file relative to the database directory; the name holds a digest of the content
   * @param crc32c checksum of the whole file
   */
  public record IndexFile(long indexId, String file, long sizeBytes, long crc32c) {}

  /**
   * The segments of a table.
   *
   * @param frozenBelow rows with a smaller id are in segments or gone; replay does not add them
   * @param pendingColumns those that the segments must keep although the catalog lacks them; null
   *     for none
   */
  public record TableFiles(
      long tableId,
      long frozenBelow,
      List<SegmentFiles> segments,
      @Nullable List<PendingColumn> pendingColumns) {
    public TableFiles {
      segments = List.copyOf(segments);
      pendingColumns =
          pendingColumns == null || pendingColumns.isEmpty() ? null : List.copyOf(pendingColumns);
    }
  }

  /**
   * A segment.
   *
   * @param id unique within the database
   * @param file relative to the database directory, or to the cold tier's folder when it is COLD;
   *     the name holds a digest of the content
   * @param crc32c checksum of the whole file
   * @param ends the file of end marks, relative to the database directory, or null when no row has
   *     ended
   * @param endsCrc32c checksum of that file
   */
  public record SegmentFiles(
      long id,
      Tier tier,
      String file,
      long sizeBytes,
      long crc32c,
      @Nullable String ends,
      long endsCrc32c) {}

  /** The number of shards besides shard 0 that its catalog names. */
  public int shards() {
    return catalog.sharding() == null ? 0 : catalog.sharding().groupCount();
  }

  /** The components that a copy may change. */
  private final class Copy {
    LogPosition applied = Manifest.this.applied;
    List<SequenceAdvance> sequences = Manifest.this.sequences;
    List<TableFiles> tables = Manifest.this.tables;
    @Nullable String databaseId = Manifest.this.databaseId;
    List<IndexFile> indexes = Manifest.this.indexes;
  }

  private Manifest changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new Manifest(
        generation,
        copy.applied,
        timestamp,
        nextObjectId,
        catalog,
        copy.sequences,
        copy.tables,
        copy.databaseId,
        copy.indexes,
        approximateJoins);
  }
}
