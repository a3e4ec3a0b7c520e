package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * The posting lists of a {@link TextIndex} in a file, as {@code docs/formats/text-index.md} says.
 * Commits continue while one is written. Stateless.
 */
public final class TextIndexFile {
  private static final int MOST_PARTS = 1 << 16;
  private static final int MOST_BYTES = Integer.MAX_VALUE - 8;
  private static final int PIECE_BYTES = 1 << 16;

  private TextIndexFile() {}

  /** Writes all rows that are in an index now. */
  public static void write(TextIndex index, StructureWriter out) throws IOException {
    List<IndexSegment> parts = index.frozen();
    out.writeInt(parts.size());
    for (IndexSegment part : parts) {
      write(part, out);
    }
  }

  private static void write(IndexSegment part, StructureWriter out) throws IOException {
    RowRuns rows = part.rows();
    out.writeInt(rows.size());
    out.writeInt(rows.count());
    out.writeLongs(rows.rowIds(), rows.count());
    out.writeInts(rows.documents(), rows.count());
    out.writeBytes(part.lengths(), rows.size());
    out.writeLong(part.texts());
    out.writeLong(part.length());
    IndexSegment.Words words = part.words();
    out.writeInt(words.count());
    out.writeInt(words.bytes().length);
    out.writeBytes(words.bytes(), words.bytes().length);
    int blocks = words.blocks().length;
    out.writeInts(words.blocks(), blocks);
    out.writeLongs(words.documents(), blocks);
    out.writeLongs(words.positions(), blocks);
    write(part.documentBytes(), out);
    write(part.positionBytes(), out);
  }

  private static void write(MemorySegment bytes, StructureWriter out) throws IOException {
    out.writeLong(bytes.byteSize());
    byte[] piece = new byte[PIECE_BYTES];
    for (long at = 0; at < bytes.byteSize(); at += PIECE_BYTES) {
      int count = (int) Math.min(PIECE_BYTES, bytes.byteSize() - at);
      MemorySegment.copy(bytes, ValueLayout.JAVA_BYTE, at, piece, 0, count);
      out.writeBytes(piece, count);
    }
  }

  /**
   * Fills an empty index.
   *
   * @param standing rows that have not ended since
   * @return the number of rows in the file that stand
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when the file is damaged; the index
   *     is still empty then
   */
  public static long read(
      TextIndex index, StructureReader in, GraphMemory memory, RowFilter standing) {
    int count = in.readInt(0, MOST_PARTS);
    List<IndexSegment> parts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      parts.add(read(in, memory));
    }
    index.restore(parts, standing);
    return index.size();
  }

  private static IndexSegment read(StructureReader in, GraphMemory memory) {
    int size = in.readInt(1, MOST_BYTES);
    int runs = in.readInt(1, size);
    long[] rowIds = new long[runs];
    in.readLongs(rowIds, runs);
    int[] documents = new int[runs];
    in.readInts(documents, runs);
    for (int run = 0; run < runs; run++) {
      int least = run == 0 ? 0 : documents[run - 1] + 1;
      if (documents[run] < least || documents[run] >= size || (run == 0 && documents[0] != 0)) {
        throw in.damaged("run " + run + " of rows starts with row " + documents[run]);
      }
    }
    byte[] lengths = new byte[size];
    in.readBytes(lengths, size);
    long texts = in.readLong();
    long length = in.readLong();
    IndexSegment.Words words = readWords(in);
    return new IndexSegment(
        words,
        readLists(in, memory),
        readLists(in, memory),
        new RowRuns(rowIds, documents, runs, size),
        lengths,
        texts,
        length);
  }

  private static IndexSegment.Words readWords(StructureReader in) {
    int count = in.readInt(0, MOST_BYTES);
    byte[] bytes = new byte[in.readInt(0, MOST_BYTES)];
    in.readBytes(bytes, bytes.length);
    int[] blocks = new int[Math.ceilDiv(count, PartWriter.BLOCK)];
    long[] documents = new long[blocks.length];
    long[] positions = new long[blocks.length];
    in.readInts(blocks, blocks.length);
    in.readLongs(documents, blocks.length);
    in.readLongs(positions, blocks.length);
    for (int block : blocks) {
      if (block < 0 || block >= bytes.length) {
        throw in.damaged("a block of words at " + block);
      }
    }
    return new IndexSegment.Words(bytes, count, blocks, documents, positions);
  }

  private static MemorySegment readLists(StructureReader in, GraphMemory memory) {
    long size = in.readLong();
    if (size < 0 || size > in.sizeBytes()) {
      throw in.damaged("lists of " + size + " bytes");
    }
    MemorySegment bytes = memory.prefix(memory.allocate(size), size);
    byte[] piece = new byte[PIECE_BYTES];
    for (long at = 0; at < size; at += PIECE_BYTES) {
      int count = (int) Math.min(PIECE_BYTES, size - at);
      in.readBytes(piece, count);
      MemorySegment.copy(piece, 0, bytes, ValueLayout.JAVA_BYTE, at, count);
    }
    return bytes;
  }
}
