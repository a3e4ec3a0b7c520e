package io.phenixdb.storage.table;

import io.phenixdb.storage.batch.ColumnVector;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rows that lie in several blocks, grouped by block, so that each block is asked once for all that
 * is wanted of it. Immutable but for its arguments.
 */
final class ScatteredRows {
  private final int[] offsets;
  private final int count;

  /** By row: its block's number, and its position among the rows of that block. */
  private final int[] groups;

  private final int[] ranks;
  private final RowBlock[] blocks;

  /** By block: the positions of its rows. */
  private final int[][] positions;

  /**
   * Groups rows.
   *
   * @param blocks the block of each row
   * @param offsets the position of each row in its block
   */
  ScatteredRows(RowBlock[] blocks, int[] offsets, int count) {
    this.offsets = offsets;
    this.count = count;
    this.groups = new int[count];
    this.ranks = new int[count];
    Map<RowBlock, Integer> numbers = new IdentityHashMap<>();
    int[] sizes = new int[count];
    for (int row = 0; row < count; row++) {
      groups[row] =
          row > 0 && blocks[row] == blocks[row - 1]
              ? groups[row - 1]
              : numbers.computeIfAbsent(blocks[row], block -> numbers.size());
      ranks[row] = sizes[groups[row]]++;
    }
    this.blocks = new RowBlock[numbers.size()];
    numbers.forEach((block, number) -> this.blocks[number] = block);
    this.positions = new int[numbers.size()][];
    Arrays.setAll(positions, group -> new int[sizes[group]]);
    for (int row = 0; row < count; row++) {
      positions[groups[row]][ranks[row]] = offsets[row];
    }
  }

  /** A column of the rows, in their order. */
  ColumnVector column(ColumnSelection selection, int column) {
    @Nullable ColumnVector[] whole = new @Nullable ColumnVector[blocks.length];
    ColumnVector[] sources = new ColumnVector[blocks.length];
    for (int group = 0; group < blocks.length; group++) {
      whole[group] = selection.resident(column, blocks[group]);
      sources[group] =
          whole[group] == null
              ? selection.values(column, blocks[group], positions[group], positions[group].length)
              : whole[group];
    }
    int[] rows = offsets;
    if (Arrays.asList(whole).contains(null)) {
      rows = new int[count];
      for (int row = 0; row < count; row++) {
        rows[row] = whole[groups[row]] == null ? ranks[row] : offsets[row];
      }
    }
    return new ColumnGather(sources, groups, rows, count).column(selection.types()[column]);
  }
}
