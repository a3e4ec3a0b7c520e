package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A batch of rows, column-wise, with an optional selection.
 *
 * <p>A selection vector lists the physical rows, so that a filter need not copy unused columns.
 * {@link #column} gathers a column on first use and caches it. What a caller sees is always dense:
 * row {@code i} of every column is logical row {@code i}. The selection is a list of positions or,
 * as cheap filters make it, a bit mask. A batch is confined to one thread at a time.
 */
public final class Batch {
  /** Rows that operators aim for in a batch. */
  public static final int TARGET_ROWS = 2048;

  /**
   * Bytes of values at which a batch, a delta chunk or a segment's block ends, whatever its rows.
   * Each has at least one row. A statement holds several of them for each thread, so the limit
   * follows the heap.
   */
  public static final int TARGET_BYTES = Math.clamp(HeapLimit.bytes() / 128, 2 << 20, 32 << 20);

  private static final ColumnVector[] NO_COLUMNS = {};

  private final ColumnVector[] sources;
  private final @Nullable ColumnVector[] gathered;
  private final long @Nullable [] mask;
  private final int size;

  /** Whose columns come behind those of this batch, and whose rows go with its rows. */
  private final @Nullable Batch right;

  /** The selected rows, computed from the mask on demand. */
  private int @Nullable [] selection;

  private Batch(
      ColumnVector[] sources,
      int @Nullable [] selection,
      long @Nullable [] mask,
      int size,
      @Nullable Batch right) {
    this.right = right;
    this.sources = sources;
    this.selection = selection;
    this.mask = mask;
    this.size = size;
    this.gathered =
        selection == null && mask == null ? NO_COLUMNS : new ColumnVector[sources.length];
  }

  /** A batch of whole columns, each of {@code size} rows. The array is not copied. */
  public static Batch of(int size, ColumnVector... columns) {
    for (ColumnVector column : columns) {
      assert column.size() == size : column.size() + " rows, expected " + size;
    }
    return new Batch(columns, null, null, size, null);
  }

  /** A batch of whole columns, each of {@code size} rows. */
  public static Batch of(int size, List<? extends ColumnVector> columns) {
    return of(size, columns.toArray(ColumnVector[]::new));
  }

  /** Number of (logical) rows. */
  public int size() {
    return size;
  }

  /** Number of columns. */
  public int width() {
    return right == null ? sources.length : sources.length + right.width();
  }

  /** A column with exactly the rows of this batch. */
  public ColumnVector column(int index) {
    if (right != null && index >= sources.length) {
      return right.column(index - sources.length);
    }
    if (isWhole()) {
      return sources[index];
    }
    ColumnVector column = gathered[index];
    if (column == null) {
      column = gather(sources[index]);
      gathered[index] = column;
    }
    return column;
  }

  private boolean isWhole() {
    return selection == null && mask == null;
  }

  private ColumnVector gather(ColumnVector source) {
    long[] bits = mask;
    if (bits != null && source instanceof LongColumn longs && !longs.mayHaveNulls()) {
      return longs.compress(bits, size);
    }
    return source.gather(physical(), size);
  }

  /** The physical positions of the rows of a batch that is not whole. */
  private int[] physical() {
    int[] positions = selection;
    if (positions == null) {
      positions = positions(Objects.requireNonNull(mask), size);
      selection = positions;
    }
    return positions;
  }

  private static int[] positions(long[] mask, int count) {
    int[] positions = new int[count];
    NullBits.positions(mask, count, positions);
    return positions;
  }

  /**
   * The rows of {@link #source} that count, a bit a row, or null where they are known by position
   * alone: for loops that pass over a column at memory speed instead of copying it. Not to be
   * changed.
   */
  public long @Nullable [] selectedRows() {
    return right != null ? null : isWhole() ? NullBits.all(size) : mask;
  }

  /** The {@link #selectedRows} where they are three quarters of all and not all; else null. */
  public long @Nullable [] denseMask() {
    boolean masked = mask != null && right == null && sources.length > 0;
    return masked && 4L * size >= 3L * sources[0].size() ? mask : null;
  }

  /** Of a batch with a {@link #denseMask}: all rows, those that do not count too. */
  public Batch unselected() {
    return of(sources[0].size(), sources);
  }

  /** A column with rows that may not count; {@link #selectedRows} says which do. */
  public ColumnVector source(int index) {
    return right == null ? sources[index] : column(index);
  }

  /** The position of a row in each {@link #source}; negative for a row of NULLs. */
  public int sourceRow(int row) {
    return right != null || isWhole() ? row : physical()[row];
  }

  /**
   * The rows of this batch at the given positions, in that order. Nothing is copied but positions:
   * columns that were never read stay as they are.
   *
   * @param positions logical row positions of this batch, negative for a row of NULLs; kept, not
   *     copied
   * @param count how many of them to take
   */
  public Batch select(int[] positions, int count) {
    Batch beside = right == null ? null : right.select(positions, count);
    if (isWhole()) {
      return new Batch(sources, positions, null, count, beside);
    }
    int[] from = physical();
    int[] physical = new int[count];
    for (int i = 0; i < count; i++) {
      int position = positions[i];
      physical[i] = position < 0 ? position : from[position];
    }
    return new Batch(sources, physical, null, count, beside);
  }

  /**
   * The rows of this batch whose bits are set.
   *
   * @param bits a bit a logical row, 0 behind the last one; kept, not copied
   * @param count how many are set
   */
  public Batch select(long[] bits, int count) {
    return isWhole() && right == null
        ? new Batch(sources, null, bits, count, null)
        : select(positions(bits, count), count);
  }

  /**
   * The rows of this batch with those of another beside them. Columns are copied when they are
   * first read.
   *
   * @param other as many rows
   */
  public Batch beside(Batch other) {
    assert other.size == size : other.size + " rows beside " + size;
    Batch beside = right == null ? other : right.beside(other);
    Batch both = new Batch(sources, selection, mask, size, beside);
    System.arraycopy(gathered, 0, both.gathered, 0, gathered.length);
    return both;
  }

  /** A batch of some columns of this one, in the given order; nothing is copied. */
  public Batch project(int... indexes) {
    ColumnVector[] out = new ColumnVector[indexes.length];
    for (int i = 0; i < indexes.length; i++) {
      out[i] = column(indexes[i]);
    }
    return new Batch(out, null, null, size, null);
  }

  /**
   * The size of each row in bytes, or null if all fit in {@link #TARGET_BYTES}. Gathers nothing.
   */
  public int @Nullable [] rowSizes() {
    if (size <= 1 || size * maxRowBytes() <= TARGET_BYTES) {
      return null;
    }
    int[] sizes = new int[size];
    for (Batch part = this; part != null; part = part.right) {
      int[] positions = part.isWhole() ? null : part.physical();
      for (ColumnVector source : part.sources) {
        for (int row = 0; row < size; row++) {
          int position = positions == null ? row : positions[row];
          sizes[row] += position < 0 ? 0 : (int) RowSizes.bytes(source, position, position + 1);
        }
      }
    }
    return sizes;
  }

  private long maxRowBytes() {
    long bytes = right == null ? 0 : right.maxRowBytes();
    for (ColumnVector source : sources) {
      bytes += RowSizes.maxValueBytes(source);
    }
    return bytes;
  }

  /** Whether any column is NULL in a row. */
  public boolean hasNullAt(int row) {
    for (int i = 0; i < width(); i++) {
      if (column(i).isNull(row)) {
        return true;
      }
    }
    return false;
  }

  /** All columns in a new array, each as {@link #column} gives it. */
  public ColumnVector[] columns() {
    ColumnVector[] all = new ColumnVector[width()];
    Arrays.setAll(all, this::column);
    return all;
  }
}
