package io.phenixdb.executor.file.page;

import static java.util.Objects.requireNonNull;

import dev.hardwood.metadata.ColumnChunk;
import dev.hardwood.metadata.CompressionCodec;
import dev.hardwood.metadata.Encoding;
import dev.hardwood.metadata.RowGroup;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the column chunks of a flat field, page by page. It holds one page and one dictionary, and
 * decodes only as many values as are asked for. Confined to one thread.
 */
public final class ChunkReader {
  private final CopyingInputFile file;
  private final SchemaNode.PrimitiveNode field;
  private final Iterator<RowGroup> groups;
  private final PageBuffer buffer;

  private @Nullable PageChain chain;
  private CompressionCodec codec = CompressionCodec.UNCOMPRESSED;

  /** The rows of the current chunk behind the current page. */
  private long leftInChunk;

  private @Nullable ColumnVector dictionary;
  private int longestEntryBytes;

  private int leftInPage;
  private @Nullable HybridDecoder levels;
  private @Nullable PageValues values;

  /** A reader of a field whose chunks in some row groups are all {@linkplain #reads read}. */
  public ChunkReader(CopyingInputFile file, SchemaNode.PrimitiveNode field, List<RowGroup> groups) {
    this.file = file;
    this.field = field;
    this.groups = groups.iterator();
    this.buffer = new PageBuffer(file);
  }

  /** Whether it knows the codec and the encodings of a chunk. */
  public static boolean reads(ColumnChunk chunk) {
    List<Encoding> encodings = chunk.metaData().encodings();
    return chunk.filePath().isEmpty()
        && PageBuffer.CODECS.contains(chunk.metaData().codec())
        && !encodings.contains(Encoding.ALP)
        && !encodings.contains(Encoding.UNKNOWN);
  }

  /**
   * Returns how many rows can be read next: at least one, which the row groups must have left.
   *
   * @param bytes about how many bytes their values may take
   */
  public int available(int most, long bytes) throws IOException {
    try {
      while (leftInPage == 0) {
        if (leftInChunk == 0) {
          openChunk(groups.next());
        } else {
          openPage(requireNonNull(chain));
        }
      }
      return requireNonNull(values).fitting(Math.min(most, leftInPage), bytes);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw damaged(e);
    }
  }

  /** Reads rows that are {@link #available}. */
  public StoredRows read(int rows) {
    try {
      long[] nulls = levels == null ? null : levels.readZeros(rows);
      int present = rows;
      for (int word = 0; nulls != null && word < nulls.length; word++) {
        present -= Long.bitCount(nulls[word]);
      }
      leftInPage -= rows;
      return requireNonNull(values).read(rows, nulls, present);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw damaged(e);
    }
  }

  private DatabaseException damaged(RuntimeException cause) {
    return requireNonNull(chain)
        .damaged(Objects.requireNonNullElse(cause.getMessage(), "a page ends before its values"));
  }

  private void openChunk(RowGroup group) throws IOException {
    ColumnChunk chunk = group.columns().get(field.columnIndex());
    chain = new PageChain(file, chunk);
    codec = chunk.metaData().codec();
    leftInChunk = group.numRows();
    dictionary = null;
    if (chunk.metaData().type() != field.type()
        || !chunk.metaData().pathInSchema().equals(field.column().fieldPath())) {
      throw chain.damaged("the schema has " + field.name() + " of " + field.type() + " here");
    }
  }

  private void openPage(PageChain pages) throws IOException {
    PageHeader page = pages.next();
    switch (page.kind()) {
      case INDEX -> {}
      case DICTIONARY -> readDictionary(page, buffer.read(pages, page, codec));
      case DATA, DATA_V2 -> {
        if (page.values() > leftInChunk) {
          throw pages.damaged("a page has more values than its row group has rows");
        }
        ByteBuffer in = buffer.read(pages, page, codec);
        levels = levels(page, in);
        values = values(page, in);
        leftInPage = page.values();
        leftInChunk -= leftInPage;
      }
    }
  }

  private void readDictionary(PageHeader page, ByteBuffer in) {
    int size = page.values();
    boolean plain =
        page.encoding() == Encoding.PLAIN || page.encoding() == Encoding.PLAIN_DICTIONARY;
    if (dictionary != null || !plain || size > (long) in.remaining() * Byte.SIZE + 1) {
      throw new IllegalArgumentException("a dictionary page is not valid");
    }
    dictionary = PageValues.of(field, Encoding.PLAIN, in, size).read(size, null, size).values();
    longestEntryBytes = 0;
    if (dictionary instanceof BytesColumn entries) {
      for (int entry = 0; entry < size; entry++) {
        longestEntryBytes = Math.max(longestEntryBytes, entries.length(entry));
      }
    }
  }

  /** Takes the definition levels from the beginning of a page; null for a required field. */
  private @Nullable HybridDecoder levels(PageHeader page, ByteBuffer in) {
    boolean optional = field.maxDefinitionLevel() > 0;
    if (page.kind() == PageHeader.Kind.DATA_V2) {
      ByteBuffer runs = PageValues.take(in, page.levelBytes()).position(page.repetitionBytes());
      return optional ? new HybridDecoder(runs, 1) : null;
    } else if (!optional) {
      return null;
    } else if (page.definitionEncoding() == Encoding.RLE) {
      return new HybridDecoder(PageValues.take(in, in.getInt()), 1);
    } else if (page.definitionEncoding() != Encoding.BIT_PACKED) {
      throw new IllegalArgumentException("levels have the encoding " + page.definitionEncoding());
    }
    // This old encoding begins with the highest bit of a byte.
    ByteBuffer bits = PageValues.take(in, Math.ceilDiv(page.values(), Byte.SIZE));
    for (int i = bits.position(); i < bits.limit(); i++) {
      bits.put(i, (byte) (Integer.reverse(bits.get(i)) >>> (Integer.SIZE - Byte.SIZE)));
    }
    return HybridDecoder.ofBits(bits);
  }

  private PageValues values(PageHeader page, ByteBuffer in) {
    if (!in.hasRemaining()) { // A page of NULLs need not have the header of its encoding.
      return PageValues.of(field, Encoding.PLAIN, in, 0);
    }
    if (page.encoding() != Encoding.RLE_DICTIONARY
        && page.encoding() != Encoding.PLAIN_DICTIONARY) {
      return PageValues.of(field, page.encoding(), in, page.values());
    }
    if (dictionary == null) {
      throw new IllegalArgumentException("a page has codes, and there is no dictionary");
    }
    // Codes need an entry to stand for NULL, and without entries only NULLs are valid.
    return dictionary.size() == 0
        ? PageValues.of(field, Encoding.PLAIN, in.position(in.limit()), 0)
        : new CodedValues(in, dictionary, longestEntryBytes);
  }
}
