package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The values of a page that holds codes of its chunk's dictionary. Confined to one thread. */
final class CodedValues implements PageValues {
  private final ColumnVector dictionary;
  private final int longestBytes;
  private final HybridDecoder decoder;

  /**
   * The values in the rest of a page.
   *
   * @param longestBytes the length of the longest entry; 0 for numbers
   */
  CodedValues(ByteBuffer in, ColumnVector dictionary, int longestBytes) {
    this.dictionary = dictionary;
    this.longestBytes = longestBytes;
    this.decoder = new HybridDecoder(in, in.get());
  }

  @Override
  public int fitting(int rows, long bytes) {
    if ((long) rows * longestBytes <= bytes) {
      return rows;
    }
    int[] codes = new int[rows];
    int known = decoder.copy().read(codes, rows);
    long total = 0;
    for (int i = 0; i < known; i++) {
      // The padding behind the last code may be any number.
      total += ((BytesColumn) dictionary).length(Math.clamp(codes[i], 0, dictionary.size() - 1));
      if (total > bytes) {
        return Math.max(1, i);
      }
    }
    return rows;
  }

  @Override
  public StoredRows read(int rows, long @Nullable [] nulls, int present) {
    int[] codes = new int[rows];
    decoder.readFully(codes, present);
    if (!decoder.isBelow(dictionary.size())) {
      requireEntries(codes, present);
    }
    if (nulls != null) {
      // The codes move backward to their rows, without a branch that could not be predicted.
      for (int row = rows - 1, from = present; from <= row; row--) {
        int isPresent = (int) (~nulls[row >> 6] >>> row) & 1;
        from -= isPresent;
        codes[row] = codes[from] & -isPresent;
      }
    }
    return new StoredRows(dictionary, codes, nulls);
  }

  private void requireEntries(int[] codes, int count) {
    int last = dictionary.size() - 1;
    int signs = 0;
    for (int i = 0; i < count; i++) {
      signs |= codes[i] | (last - codes[i]);
    }
    if (signs < 0) {
      throw new IllegalArgumentException(
          "a code is not among the " + dictionary.size() + " entries of its dictionary");
    }
  }
}
