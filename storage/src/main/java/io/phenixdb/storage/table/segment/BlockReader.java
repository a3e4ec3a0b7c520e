package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.EncodedColumn;
import io.phenixdb.storage.column.codec.EncodedVectors;
import io.phenixdb.storage.column.codec.RangeCheck;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.table.segment.SegmentFooter.BlockPart;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the columns of a segment's blocks from its store, verifies and decodes them. Thread-safe.
 */
final class BlockReader {
  private final ObjectStore store;
  private final String name;
  private final SegmentFooter footer;
  private final Consumer<DatabaseException> repair;

  /** The decoded labels of the series table, by the positions of their columns. */
  private final BlockCache.Slots labels;

  /** By the file offset of a part. */
  private final Map<Long, ValueSizes> valueSizes = new ConcurrentHashMap<>();

  /**
   * A reader.
   *
   * @param repair is notified of a failure; returns when it is worth reading again, else throws
   */
  BlockReader(
      ObjectStore store,
      String name,
      SegmentFooter footer,
      BlockCache.Slots labels,
      Consumer<DatabaseException> repair) {
    this.labels = labels;
    this.repair = repair;
    this.store = store;
    this.name = name;
    this.footer = footer;
  }

  /** The location of a part for messages, formatted on demand. */
  private record Place(ObjectStore store, String name, long offsetBytes) {
    @Override
    public String toString() {
      return store.location(name) + " offset " + offsetBytes;
    }
  }

  private Place place(BlockPart part) {
    return new Place(store, name, part.offsetBytes());
  }

  private BlockPart part(int block, int position) {
    return footer.blocks().get(block).parts().get(position);
  }

  private DataType type(int position) {
    return footer.columns().get(position).type();
  }

  private int rows(int block) {
    return footer.blocks().get(block).rows();
  }

  private ByteBuffer bytes(BlockPart part) {
    return store.getRange(name, part.offsetBytes(), part.lengthBytes());
  }

  /** The name of a column's codec. */
  String codec(int block, int position) {
    BlockPart part = part(block, position);
    return label(block, position) != null
        ? "series"
        : BlockCodec.codec(bytes(part), type(position), rows(block), place(part));
  }

  /** A column of all rows. */
  ColumnVector decode(int block, int position) {
    return repairing(() -> decodeAll(block, position));
  }

  private ColumnVector decodeAll(int block, int position) {
    BlockPart part = part(block, position);
    if (label(block, position) instanceof SeriesTable.Label label) {
      return labelled(label, decodeAll(block, footer.series().numbersPosition()));
    }
    return BlockCodec.decode(verified(part, position), type(position), rows(block), place(part));
  }

  /** The label that has the values of a column in a block, or null if the block has them. */
  SeriesTable.@Nullable Label label(int block, int position) {
    return footer.series().of(position, part(block, position));
  }

  /** The values of a label for some series numbers. */
  private ColumnVector labelled(SeriesTable.Label label, ColumnVector numbers) {
    int[] series = new int[numbers.size()];
    for (int row = 0; row < series.length; row++) {
      long number = ((LongColumn) numbers).get(row);
      if (number < 0 || number >= label.series()) {
        throw damaged(
            store.location(name), label.span().offsetBytes(), "series " + number + " is missing");
      }
      series[row] = (int) number;
    }
    return labels.get(label.position(), () -> decode(label)).gather(series, series.length);
  }

  /** The values of all series. They have a dictionary, which the blocks then share. */
  BytesColumn decode(SeriesTable.Label label) {
    DataType type = type(label.position());
    ByteBuffer bytes = verified(label.span(), label.crc32c(), label.position());
    Place place = new Place(store, name, label.span().offsetBytes());
    return ((BytesColumn) BlockCodec.decode(bytes, type, label.series(), place)).withDictionary();
  }

  private ByteBuffer verified(BlockPart part, int position) {
    return verified(part.span(), part.crc32c(), position);
  }

  private ByteBuffer verified(Span span, int crc32c, int position) {
    ByteBuffer bytes = store.getRange(name, span.offsetBytes(), span.lengthBytes());
    if (Crc32c.of(bytes.duplicate()) == crc32c) {
      return bytes;
    }
    if (store.dropCopies(name)) {
      bytes = store.getRange(name, span.offsetBytes(), span.lengthBytes());
    }
    if (Crc32c.of(bytes.duplicate()) != crc32c) {
      String what = "a block of column " + position + " has another checksum";
      throw damaged(store.location(name), span.offsetBytes(), what);
    }
    return bytes;
  }

  /** A column of some rows: reads and verifies only those pages that tell their values. */
  ColumnVector decode(int block, int position, int[] rows, int count) {
    return repairing(() -> decodeSome(block, position, rows, count));
  }

  private ColumnVector decodeSome(int block, int position, int[] rows, int count) {
    if (label(block, position) instanceof SeriesTable.Label label) {
      return labelled(label, decodeSome(block, footer.series().numbersPosition(), rows, count));
    }
    BlockPart part = part(block, position);
    CheckedBytes in = checked(part, position);
    EncodedColumn encoded =
        BlockCodec.open(in.bytes(), in.check(), type(position), rows(block), place(part));
    ColumnBuilder column = new ColumnBuilder(type(position), count);
    for (int i = 0; i < count; i++) {
      encoded.append(rows[i], column);
    }
    return column.build();
  }

  /** The bytes of a part, and what verifies those that are read. */
  private record CheckedBytes(ByteBuffer bytes, RangeCheck check) {}

  private CheckedBytes checked(BlockPart part, int position) {
    if (!hasPages(part)) {
      return new CheckedBytes(verified(part, position), RangeCheck.NONE);
    }
    ByteBuffer bytes = bytes(part);
    ByteBuffer checksums = checksums(part);
    return new CheckedBytes(bytes, (from, to) -> verify(part, bytes, checksums, from, to));
  }

  /**
   * The approximate size of each value of a column. Lengths are read once, unless the zone map
   * shows that all values are short.
   *
   * @param decoded gives the whole column where that costs no more than its lengths; else null
   */
  IntUnaryOperator valueSizes(int block, int position, @Nullable Supplier<ColumnVector> decoded) {
    BlockPart part = part(block, position);
    int rows = rows(block);
    if (label(block, position) instanceof SeriesTable.Label label) {
      int meanBytes = label.span().lengthBytes() / label.series();
      return _ -> meanBytes;
    }
    if (part.zone().min() != null || part.zone().nullCount() == rows) {
      int meanBytes =
          type(position).layout() == Layout.VECTOR
              ? RowSizes.nominalBytes(type(position))
              : part.lengthBytes() / rows;
      return _ -> meanBytes;
    }
    ValueSizes sizes = valueSizes.get(part.offsetBytes());
    if (sizes == null) {
      sizes =
          new ValueSizes(
              decoded == null
                  ? repairing(() -> readSizes(part, position, rows))
                  : RowSizes.valueSizes(decoded.get()),
              rows);
      valueSizes.put(part.offsetBytes(), sizes);
    }
    return sizes;
  }

  private IntUnaryOperator readSizes(BlockPart part, int position, int rows) {
    CheckedBytes in = checked(part, position);
    return BlockCodec.valueSizes(in.bytes(), in.check(), type(position), rows, place(part));
  }

  /** Reads, and reads again if a damaged file could be repaired. */
  <T> T repairing(Supplier<T> read) {
    try {
      return read.get();
    } catch (DatabaseException e) {
      repair.accept(e);
      return read.get();
    }
  }

  /**
   * Whether a part is too large to be decoded at once. An earlier release or a process with a
   * larger heap wrote it.
   */
  boolean isOversized(int block, int position) {
    BlockPart part = part(block, position);
    long omittedBytes =
        type(position).layout() == Layout.VECTOR
            ? (long) part.zone().nullCount() * RowSizes.nominalBytes(type(position))
            : 0;
    return Math.max(part.lengthBytes(), omittedBytes) > 2 * Batch.TARGET_BYTES && rows(block) > 1;
  }

  private boolean hasPages(BlockPart part) {
    return footer.pagesAt() != SegmentFooter.NO_PAGES
        && PageChecksums.bytes(part.lengthBytes()) > 0;
  }

  private ByteBuffer checksums(BlockPart part) {
    long at = footer.pagesAt() + part.pagesBytes();
    return store.getRange(name, at, PageChecksums.bytes(part.lengthBytes()));
  }

  private int verify(BlockPart part, ByteBuffer bytes, ByteBuffer checksums, int from, int to) {
    int verified = PageChecksums.verify(bytes, checksums, from, to);
    if (verified < 0) {
      throw damaged(part, "a page between bytes " + from + " and " + to + " has another checksum");
    }
    return verified;
  }

  /** Verifies the checksums of a part that {@link #decode(int, int)} may not need. */
  void verifyPages(int block, int position) {
    BlockPart part = part(block, position);
    if (!hasPages(part)) {
      var _ = verified(part, position);
    } else {
      verify(part, bytes(part), checksums(part), 0, part.lengthBytes());
    }
  }

  /** A column of a block, which is read by ranges of bytes. */
  final class Part {
    private final int block;
    private final int position;
    private final BlockPart part;

    /** A bit for each verified page. Racy, because a lost bit only repeats a check. */
    private final int[] verifiedPages;

    Part(int block, int position) {
      this.block = block;
      this.position = position;
      this.part = part(block, position);
      this.verifiedPages =
          new int[part.lengthBytes() / PageChecksums.PAGE_BYTES / Integer.SIZE + 1];
    }

    int lengthBytes() {
      return part.lengthBytes();
    }

    /** Bytes that are not verified by this call. */
    ByteBuffer range(int from, int to) {
      return store.getRange(name, part.offsetBytes() + from, to - from).slice();
    }

    /** Verifies those pages of a range that were not verified before. */
    void verifyOnce(int from, int to) {
      for (int page = from / PageChecksums.PAGE_BYTES;
          page * PageChecksums.PAGE_BYTES < to;
          page++) {
        if ((verifiedPages[page >> 5] & 1 << page) == 0) {
          verifyPage(page);
        }
      }
    }

    private void verifyPage(int page) {
      if (!hasPages(part)) {
        var _ = verified(part, position);
        Arrays.fill(verifiedPages, -1);
        return;
      }
      int from = page * PageChecksums.PAGE_BYTES;
      ByteBuffer bytes = range(from, Math.min(lengthBytes(), from + PageChecksums.PAGE_BYTES));
      long checksumAt = footer.pagesAt() + part.pagesBytes() + (long) page * Integer.BYTES;
      if (PageChecksums.verify(
              bytes, store.getRange(name, checksumAt, Integer.BYTES), 0, bytes.limit())
          < 0) {
        throw damaged(part, "the page at byte " + from + " has another checksum");
      }
      verifiedPages[page >> 5] |= 1 << page;
    }

    /** The header of a VECTOR column, or null if the part is compressed. */
    @Nullable EncodedVectors vectorHeader() {
      int length = Math.min(lengthBytes(), EncodedVectors.MAX_HEADER_BYTES);
      verifyOnce(0, length);
      return EncodedVectors.ofBlock(
          new ByteReader(range(0, length), place(part)), type(position), rows(block));
    }

    ColumnVector decodeAll() {
      return decode(block, position);
    }
  }

  /** The XX001 error of a part. */
  DatabaseException damaged(BlockPart part, String what) {
    return damaged(store.location(name), part.offsetBytes(), what);
  }

  /** The XX001 error of a segment. */
  static DatabaseException damaged(String location, long offset, String what) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        "segment "
            + location
            + " is damaged at offset "
            + offset
            + ": "
            + what
            + "; restore it from a backup");
  }
}
