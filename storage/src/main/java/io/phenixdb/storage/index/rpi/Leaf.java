package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Page;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A leaf: the codes of its vectors in blocks of 64, beside them factors, row ids and slots in the
 * {@link VectorStore}. Immutable; a change makes a new version (about 10 KB at 128 dimensions), so
 * that a search sees a leaf before or after it, never between.
 */
final class Leaf implements Node {
  private static final int BLOCK = VectorKernels.BLOCK;

  /** Most vectors of a leaf in a file: far more than an editor leaves together. */
  private static final int MAX_READ = 1 << 20;

  private final int id;
  private final float[] centroid;
  private final int count;
  private final Page[] codes;
  private final float[] slopes;
  private final float[] offsets;
  private final long[] rowIds;
  private final int[] slots;
  private final double errorSum;

  private Leaf(
      int id,
      float[] centroid,
      int count,
      Page[] codes,
      float[] slopes,
      float[] offsets,
      long[] rowIds,
      int[] slots,
      double errorSum) {
    this.id = id;
    this.centroid = centroid;
    this.count = count;
    this.codes = codes;
    this.slopes = slopes;
    this.offsets = offsets;
    this.rowIds = rowIds;
    this.slots = slots;
    this.errorSum = errorSum;
  }

  /** A leaf of no vectors. */
  static Leaf empty(int id, float[] centroid) {
    return new Leaf(
        id, centroid, 0, CodePages.NONE, new float[0], new float[0], new long[0], new int[0], 0);
  }

  @Override
  public int id() {
    return id;
  }

  @Override
  public float[] centroid() {
    return centroid;
  }

  /** Vectors in the leaf. */
  int count() {
    return count;
  }

  /** See {@link CodePages}. */
  Page[] codes() {
    return codes;
  }

  /** The factor of the query's inner product, for each vector of each block. */
  float[] slopes() {
    return slopes;
  }

  /** The addend of the estimate; infinite beyond {@link #count}. */
  float[] offsets() {
    return offsets;
  }

  long[] rowIds() {
    return rowIds;
  }

  int[] slots() {
    return slots;
  }

  /** Root mean square of the relative standard error of the codes. */
  float relativeError() {
    return count == 0 ? 0 : (float) Math.sqrt(errorSum / count);
  }

  /** Bytes on the heap. */
  long memoryBytes() {
    long bytes = 96L + slopes.length * 20L + centroid.length * 4L;
    for (Page page : codes) {
      bytes += 64 + (page.array() == null ? 64 : page.lengthBytes());
    }
    return bytes;
  }

  /** Bytes of a code; the leaf must not be empty. */
  private int groups() {
    return ((codes.length - 1) * codes[0].lengthBytes() + codes[codes.length - 1].lengthBytes())
        / slopes.length;
  }

  /** Writes what {@link #read} needs; slots are not part of it. */
  void write(StructureWriter out) throws IOException {
    int capacity = slopes.length;
    out.writeFloats(centroid, centroid.length);
    out.writeInt(count);
    out.writeDouble(errorSum);
    Arrays.stream(codes).forEach(out::writePage);
    out.writeFloats(slopes, capacity);
    out.writeFloats(offsets, capacity);
    out.writeLongs(rowIds, count);
  }

  /** Reads a leaf without a number; rows that are gone are left out. */
  static Leaf read(StructureReader in, SavedTree.Rows rows, VectorCodec codec) {
    float[] centroid = new float[codec.dimension()];
    in.readFloats(centroid, centroid.length);
    int count = in.readInt(0, MAX_READ);
    double errorSum = in.readDouble();
    int capacity = (count + BLOCK - 1) & -BLOCK;
    Page[] codes =
        rows.isVersion1()
            ? CodePages.readInline(in, capacity, codec.groups())
            : CodePages.read(in, capacity, codec.groups());
    float[] slopes = new float[capacity];
    float[] offsets = new float[capacity];
    long[] rowIds = new long[capacity];
    int[] slots = new int[capacity];

    in.readFloats(slopes, capacity);
    in.readFloats(offsets, capacity);
    in.readLongs(rowIds, count);
    int missing = 0;
    for (int i = 0; i < count; i++) {
      slots[i] = rows.slot(rowIds[i]);
      missing += slots[i] < 0 ? 1 : 0;
    }
    Leaf leaf = new Leaf(-1, centroid, count, codes, slopes, offsets, rowIds, slots, errorSum);
    for (int i = 0; i < missing; i++) {
      leaf = leaf.without(-1);
    }
    return leaf;
  }

  /** This leaf under another number. */
  Leaf withId(int newId) {
    return new Leaf(newId, centroid, count, codes, slopes, offsets, rowIds, slots, errorSum);
  }

  /** This leaf with more vectors, given by their slots. */
  Leaf with(int[] added, int from, int to, LeafEncoding encoding) {
    int newCount = count + to - from;
    int capacity = (newCount + BLOCK - 1) & -BLOCK;
    int groups = encoding.codec().groups();
    int keptPages = count / CodePages.codes(groups);
    int kept = keptPages * CodePages.codes(groups);
    byte[] tail = CodePages.join(codes, keptPages, (capacity - kept) * groups);
    float[] tailSlopes = new float[capacity - kept];
    float[] tailOffsets = new float[capacity - kept];
    float[] newSlopes = Arrays.copyOf(slopes, capacity);
    float[] newOffsets = Arrays.copyOf(offsets, capacity);
    Arrays.fill(newOffsets, count, capacity, Float.POSITIVE_INFINITY);
    long[] newRowIds = Arrays.copyOf(rowIds, capacity);
    int[] newSlots = Arrays.copyOf(slots, capacity);
    double errors = errorSum;
    encoding.startLeaf(centroid);
    for (int i = from; i < to; i++) {
      int position = count + i - from;
      newSlots[position] = added[i];
      newRowIds[position] = encoding.store().rowId(added[i]);
      errors += encoding.encode(added[i], position - kept, tail, tailSlopes, tailOffsets);
      newSlopes[position] = tailSlopes[position - kept];
      newOffsets[position] = tailOffsets[position - kept];
    }
    Page[] newCodes = CodePages.split(codes, keptPages, tail, groups);
    return new Leaf(
        id, centroid, newCount, newCodes, newSlopes, newOffsets, newRowIds, newSlots, errors);
  }

  /** This leaf with the rows alone that a filter accepts, or null when there are none. */
  @Nullable Leaf only(RowFilter filter) {
    int[] positions = new int[count];
    int left = 0;
    for (int i = 0; i < count; i++) {
      positions[left] = i;
      left += filter.accepts(rowIds[i]) ? 1 : 0;
    }
    if (left == 0 || left == count) {
      return left == 0 ? null : this;
    }
    int capacity = (left + BLOCK - 1) & -BLOCK;
    float[] newSlopes = new float[capacity];
    float[] newOffsets = new float[capacity];
    long[] newRowIds = new long[capacity];
    int[] newSlots = new int[capacity];
    Arrays.fill(newOffsets, left, capacity, Float.POSITIVE_INFINITY);
    for (int i = 0; i < left; i++) {
      int position = positions[i];
      newSlopes[i] = slopes[position];
      newOffsets[i] = offsets[position];
      newRowIds[i] = rowIds[position];
      newSlots[i] = slots[position];
    }
    int groups = groups();
    byte[] all = CodePages.join(codes, 0, slopes.length * groups);
    Page[] newCodes = CodePages.split(codes, 0, gather(all, groups, positions, left), groups);
    double errors = errorSum * left / count;
    return new Leaf(
        id, centroid, left, newCodes, newSlopes, newOffsets, newRowIds, newSlots, errors);
  }

  /** The codes at some positions, in blocks again. */
  static byte[] gather(byte[] codes, int groups, int[] positions, int count) {
    byte[] gathered = new byte[((count + BLOCK - 1) & -BLOCK) * groups];
    for (int i = 0; i < count; i++) {
      CodePages.move(codes, positions[i], gathered, i, groups);
    }
    return gathered;
  }

  /** This leaf without the vector in a slot; the last one takes its place. */
  Leaf without(int slot) {
    int position = 0;
    while (slots[position] != slot) {
      position++;
    }
    int last = count - 1;
    int capacity = (last + BLOCK - 1) & -BLOCK;

    float[] newSlopes = slopes.clone();
    float[] newOffsets = offsets.clone();
    long[] newRowIds = rowIds.clone();
    int[] newSlots = slots.clone();

    newSlopes[position] = slopes[last];
    newOffsets[position] = offsets[last];
    newRowIds[position] = rowIds[last];
    newSlots[position] = slots[last];
    newOffsets[last] = Float.POSITIVE_INFINITY;
    double errors = count == 0 ? 0 : errorSum * last / count;
    return new Leaf(
        id,
        centroid,
        last,
        CodePages.without(codes, groups(), position, last),
        Arrays.copyOf(newSlopes, capacity),
        Arrays.copyOf(newOffsets, capacity),
        Arrays.copyOf(newRowIds, capacity),
        Arrays.copyOf(newSlots, capacity),
        errors);
  }
}
