package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnGather;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A block of committed rows. The values of its patches take precedence over those that it stores.
 * Thread-safe for reading.
 */
abstract class PatchedBlock implements RowBlock {
  /** Oldest first; null without any. */
  private volatile @Nullable List<StoredPatch> patches;

  /** The id of the row at each position. */
  abstract IntToLongFunction rowIdsByPosition();

  /** As {@link #values}, without the patches. */
  abstract ColumnVector storedValues(int columnId, DataType type, int[] positions, int count);

  /** The vectors of a column that the block has, without the patches. */
  abstract VectorBlock storedVectors(int columnId, DataType type);

  /** Adds the newest patch, unless the block has it. */
  final void addPatch(StoredPatch patch) {
    List<StoredPatch> old = patches();
    if (!old.contains(patch)) {
      patches = Stream.concat(old.stream(), Stream.of(patch)).toList();
    }
  }

  /** Forgets the patches of the columns that a table does not have. */
  final void retainPatches(TableDefinition table) {
    List<StoredPatch> kept =
        patches().stream().filter(patch -> table.ordinalOf(patch.columnId()) >= 0).toList();
    patches = kept.isEmpty() ? null : kept;
  }

  private List<StoredPatch> patches() {
    return Objects.requireNonNullElse(patches, List.of());
  }

  final boolean isPatched() {
    return patches != null;
  }

  final boolean isPatched(int columnId) {
    return patches != null && patchedBytes(columnId) > 0;
  }

  /** About the size of a patched value of a column, or 0 if there is none. */
  final int patchedBytes(int columnId) {
    int bytes = 0;
    for (StoredPatch patch : patches()) {
      if (patch.columnId() == columnId) {
        bytes = Math.max(bytes, 1 + patch.meanBytes());
      }
    }
    return bytes;
  }

  /** As {@link #valueSizes}, for a column with patches. */
  final IntUnaryOperator patchedSizes(int columnId) {
    int bytes = patchedBytes(columnId);
    return _ -> bytes;
  }

  /** As {@link #column}, for a column with patches. */
  final ColumnVector patchedColumn(int columnId, DataType type, int rows) {
    return values(columnId, type, IntStream.range(0, rows).toArray(), rows);
  }

  @Override
  public final ColumnVector values(int columnId, DataType type, int[] positions, int count) {
    ColumnVector stored = storedValues(columnId, type, positions, count);
    return isPatched(columnId)
        ? overlay(
            stored,
            columnId,
            type,
            Arrays.stream(positions, 0, count).mapToLong(rowIdsByPosition()).toArray())
        : stored;
  }

  private ColumnVector overlay(ColumnVector stored, int columnId, DataType type, long[] rowIds) {
    LongSummaryStatistics range = Arrays.stream(rowIds).summaryStatistics();
    List<ColumnVector> sources = new ArrayList<>(List.of(stored));
    int[] sourceOfRow = new int[rowIds.length];
    int[] positions = IntStream.range(0, rowIds.length).toArray();
    for (StoredPatch patch : patches()) {
      if (patch.columnId() != columnId || !patch.overlaps(range.getMin(), range.getMax())) {
        continue;
      }
      StoredPatch.Decoded decoded = patch.decoded(type);
      long[] ids = decoded.rowIds();
      for (int row = 0, next = 0; row < rowIds.length; row++) {
        int found =
            next < ids.length && ids[next] == rowIds[row]
                ? next
                : Arrays.binarySearch(ids, rowIds[row]);
        if (found >= 0) {
          sourceOfRow[row] = sources.size();
          positions[row] = found;
          next = found + 1;
        }
      }
      sources.add(decoded.values());
    }
    return new ColumnGather(
            sources.toArray(ColumnVector[]::new), sourceOfRow, positions, rowIds.length)
        .column(type);
  }
}
