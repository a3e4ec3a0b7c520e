package io.phenixdb.storage.table;

import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.SegmentPlace.SegmentBlock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page whose rows are in segments. Blocks are sorted by row id, so a page's rows in a block are
 * contiguous: a bitmap marks them, and a bit's rank gives the position. Rows with consecutive ids
 * need no bitmap. A page with rows in many blocks has a {@link ScatteredPage} instead.
 */
final class SegmentPage implements RowPage {
  private static final int WORDS = DeltaChunk.ROWS / Long.SIZE;

  /** More parts would take more memory than a {@link ScatteredPage}, and a long search. */
  private static final int MAX_PARTS = 32;

  private final Part[] parts;
  private final @Nullable ScatteredPage scattered;

  /** The block that has exactly the page's rows, or null. Reading it saves two cache misses. */
  private final @Nullable SegmentBlock whole;

  private SegmentPage(ScatteredPage scattered) {
    this.parts = new Part[0];
    this.scattered = scattered;
    this.whole = null;
  }

  private SegmentPage(Part[] parts) {
    this.parts = parts;
    this.scattered = null;
    this.whole =
        parts[0].rows() == DeltaChunk.ROWS && parts[0].first() == 0 ? parts[0].block() : null;
  }

  /**
   * What a block has of a page.
   *
   * @param first the position in the block of the page's first row there
   * @param start the position of that row in the page
   * @param present by position in the page, whether the row is in the block; null when the rows are
   *     consecutive
   * @param before how many are there before each word of {@code present}
   */
  private record Part(
      SegmentBlock block,
      int first,
      int start,
      int rows,
      long @Nullable [] present,
      short @Nullable [] before) {
    /** The row's position in the block, or -1. */
    int offset(int position) {
      long[] bits = present;
      short[] ranks = before;
      if (bits == null || ranks == null) {
        return position >= start && position < start + rows ? first + position - start : -1;
      }
      int word = position >>> 6;
      long bit = 1L << position;
      return (bits[word] & bit) == 0
          ? -1
          : first + ranks[word] + Long.bitCount(bits[word] & (bit - 1));
    }
  }

  /** Collects the rows of a page, block by block. */
  static final class Builder {
    private final List<Part> parts = new ArrayList<>(1);
    private @Nullable SegmentBlock block;
    private int first;
    private int start;
    private int rows;
    private long @Nullable [] present;
    private @Nullable ScatteredPage scattered;

    /** Says where a row is; the rows of a block come one after the other. */
    void put(long rowId, SegmentBlock of, int offset) {
      int position = DeltaPage.position(rowId);
      if (block != of) {
        finish();
        if (scattered != null) {
          scattered.put(position, of, offset);
          return;
        }
        block = of;
        first = offset;
        start = position;
        rows = 0;
        present = null;
      }
      long[] bits = present;
      if (bits == null && position != start + rows) {
        bits = new long[WORDS];
        for (int earlier = start; earlier < start + rows; earlier++) {
          bits[earlier >>> 6] |= 1L << earlier;
        }
        present = bits;
      }
      if (bits != null) {
        bits[position >>> 6] |= 1L << position;
      }
      rows++;
    }

    /** Says that a block holds the page whole, from a position on. */
    void putAll(SegmentBlock of, int offset) {
      finish();
      parts.add(new Part(of, offset, 0, DeltaChunk.ROWS, null, null));
    }

    private void finish() {
      if (block != null) {
        parts.add(
            new Part(block, first, start, rows, present, present == null ? null : ranks(present)));
        block = null;
      }
      if (scattered != null || parts.size() > MAX_PARTS) {
        scatterParts();
      }
    }

    private void scatterParts() {
      ScatteredPage places = scattered == null ? new ScatteredPage() : scattered;
      for (Part part : parts) {
        for (int position = 0; position < DeltaChunk.ROWS; position++) {
          if (part.offset(position) >= 0) {
            places.put(position, part.block(), part.offset(position));
          }
        }
      }
      parts.clear();
      scattered = places;
    }

    private static short[] ranks(long[] bits) {
      short[] before = new short[WORDS];
      for (int word = 1; word < WORDS; word++) {
        before[word] = (short) (before[word - 1] + Long.bitCount(bits[word - 1]));
      }
      return before;
    }

    /** Takes over the blocks of another page that are not of these segments. */
    void keep(SegmentPage other, List<?> goneSegments) {
      finish();
      for (int position = 0; other.scattered != null && position < DeltaChunk.ROWS; position++) {
        if (other.scattered.block(position) instanceof SegmentBlock kept
            && !goneSegments.contains(kept.segment())) {
          scattered = scattered == null ? new ScatteredPage() : scattered;
          scattered.put(position, kept, other.scattered.offset(position));
        }
      }
      for (Part part : other.parts) {
        if (!goneSegments.contains(part.block().segment())) {
          parts.add(part);
        }
      }
    }

    /** The page, or null when it has no row. */
    @Nullable SegmentPage build() {
      finish();
      if (scattered != null) {
        return new SegmentPage(scattered);
      }
      return parts.isEmpty() ? null : new SegmentPage(parts.toArray(Part[]::new));
    }
  }

  private @Nullable Part part(int position) {
    for (Part part : parts) {
      if (part.offset(position) >= 0) {
        return part;
      }
    }
    return null;
  }

  @Override
  public @Nullable SegmentBlock block(long rowId) {
    if (whole != null) {
      return whole;
    }
    if (scattered != null) {
      return scattered.block(DeltaPage.position(rowId));
    }
    Part part = part(DeltaPage.position(rowId));
    return part == null ? null : part.block();
  }

  @Override
  public int offset(long rowId) {
    int position = DeltaPage.position(rowId);
    if (whole != null) {
      return position;
    }
    if (scattered != null) {
      return scattered.offset(position);
    }
    Part part = part(position);
    return part == null ? -1 : part.offset(position);
  }

  @Override
  public boolean visible(long rowId, long snapshot) {
    int position = DeltaPage.position(rowId);
    if (whole != null) {
      return whole.visible(position, snapshot);
    }
    if (scattered != null && scattered.block(position) instanceof SegmentBlock block) {
      return block.visible(scattered.offset(position), snapshot);
    }
    for (Part part : parts) {
      int offset = part.offset(position);
      if (offset >= 0) {
        return part.block().visible(offset, snapshot);
      }
    }
    return false;
  }

  @Override
  public long end(long rowId) {
    return block(rowId) instanceof SegmentBlock found ? found.end(offset(rowId)) : 0;
  }

  @Override
  public long begin(long rowId) {
    return block(rowId) instanceof SegmentBlock found ? found.begin(offset(rowId)) : Long.MAX_VALUE;
  }

  @Override
  public long earliestBegin(long rowId) {
    return block(rowId) instanceof SegmentBlock found
        ? found.segment().minBegin(found.number())
        : Long.MAX_VALUE;
  }

  @Override
  public boolean markEnd(long rowId, long timestamp, long oldest) {
    return block(rowId) instanceof SegmentBlock found
        && found.mark(offset(rowId), timestamp, oldest);
  }
}
