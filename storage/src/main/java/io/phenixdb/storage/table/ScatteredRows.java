package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnGather;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Rows from several blocks, grouped so that each block is read once. Confined to one thread. */
final class ScatteredRows {
  private final int[] offsets;
  private final int count;

  /** By row: the number of its block. */
  private final int[] groups;

  private final RowBlock[] blocks;

  /** Made for the first block that is not in memory. */
  private @Nullable Positions positions;

  /**
   * Where the rows are in their blocks.
   *
   * @param inBlock by block: the positions of its rows
   * @param ranks by row: its position among those
   */
  private record Positions(int[][] inBlock, int[] ranks) {}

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
    RowBlock[] distinct = new RowBlock[count];
    int found = 0;
    // An open-addressing table of block numbers plus one, at most half full.
    int[] table = new int[4 * Integer.highestOneBit(count + 1)];
    int mask = table.length - 1;
    for (int row = 0; row < count; row++) {
      int at = System.identityHashCode(blocks[row]) & mask;
      while (table[at] != 0 && distinct[table[at] - 1] != blocks[row]) {
        at = (at + 1) & mask;
      }
      if (table[at] == 0) {
        distinct[found++] = blocks[row];
        table[at] = found;
      }
      groups[row] = table[at] - 1;
    }
    this.blocks = Arrays.copyOf(distinct, found);
  }

  /** The distinct blocks. Not to be changed. */
  RowBlock[] blocks() {
    return blocks;
  }

  /** For each row, its block among the {@link #blocks}. Not to be changed. */
  int[] groups() {
    return groups;
  }

  /** The positions of the rows in one of the {@link #blocks}, in the order of the rows. */
  int[] positionsIn(int group) {
    return positions().inBlock()[group];
  }

  /** For a row, its place among the {@link #positionsIn} its block. */
  int rank(int row) {
    return positions().ranks()[row];
  }

  /** A column of the rows, in their order. */
  ColumnVector column(ColumnSelection selection, int column) {
    @Nullable ColumnVector[] whole = selection.resident(column, blocks);
    ColumnVector[] sources = new ColumnVector[blocks.length];
    boolean resident = true;
    for (int group = 0; group < blocks.length; group++) {
      ColumnVector source = whole[group];
      if (source == null) {
        int[] wanted = positions().inBlock()[group];
        source = selection.values(column, blocks[group], wanted, wanted.length);
        resident = false;
      }
      sources[group] = source;
    }
    int[] rows = offsets;
    if (!resident) {
      int[] ranks = positions().ranks();
      rows = new int[count];
      for (int row = 0; row < count; row++) {
        rows[row] = whole[groups[row]] == null ? ranks[row] : offsets[row];
      }
    }
    return new ColumnGather(sources, groups, rows, count).column(selection.types()[column]);
  }

  private Positions positions() {
    if (positions == null) {
      int[] sizes = new int[blocks.length];
      int[] ranks = new int[count];
      for (int row = 0; row < count; row++) {
        ranks[row] = sizes[groups[row]]++;
      }
      int[][] inBlock = new int[blocks.length][];
      Arrays.setAll(inBlock, group -> new int[sizes[group]]);
      for (int row = 0; row < count; row++) {
        inBlock[groups[row]][ranks[row]] = offsets[row];
      }
      positions = new Positions(inBlock, ranks);
    }
    return positions;
  }
}
