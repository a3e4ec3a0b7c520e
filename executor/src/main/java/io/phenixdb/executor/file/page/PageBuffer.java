package io.phenixdb.executor.file.page;

import com.github.luben.zstd.Zstd;
import dev.hardwood.metadata.CompressionCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.Snappy;

/**
 * Holds the uncompressed content of one page at a time, in arrays that it reuses. Confined to one
 * thread.
 */
final class PageBuffer {
  /** The codecs that it decompresses. */
  static final Set<CompressionCodec> CODECS =
      Set.of(
          CompressionCodec.UNCOMPRESSED,
          CompressionCodec.SNAPPY,
          CompressionCodec.GZIP,
          CompressionCodec.ZSTD,
          CompressionCodec.LZ4_RAW);

  /** An array has so many bytes behind the content, so that decoders can read whole words. */
  static final int PADDING_BYTES = 2 * Long.BYTES;

  private final CopyingInputFile file;
  private byte[] stored = {};
  private byte[] expanded = {};

  PageBuffer(CopyingInputFile file) {
    this.file = file;
  }

  /**
   * Reads the page whose header a chain has just returned.
   *
   * @return a little-endian buffer that begins with its array, and is valid until the next call
   */
  ByteBuffer read(PageChain chain, PageHeader page, CompressionCodec codec) throws IOException {
    stored = withRoom(stored, page.bytes());
    ByteBuffer content = ByteBuffer.wrap(stored, 0, page.bytes());
    file.fill(content, chain.position() - page.bytes());
    if (page.checksum() instanceof Integer expected) {
      CRC32 checksum = new CRC32();
      checksum.update(stored, 0, page.bytes());
      if ((int) checksum.getValue() != expected) {
        throw chain.damaged("a page has the wrong checksum");
      }
    }
    if (codec == CompressionCodec.UNCOMPRESSED || !page.compressed()) {
      return content.flip().order(ByteOrder.LITTLE_ENDIAN);
    }
    int levels = page.levelBytes();
    int wanted = page.uncompressedBytes();
    expanded = withRoom(expanded, levels + wanted);
    System.arraycopy(stored, 0, expanded, 0, levels);
    long found = page.bytes() == levels ? 0 : expand(codec, levels, page.bytes() - levels, wanted);
    if (found != wanted) {
      throw chain.damaged("a page becomes " + found + " bytes instead of " + wanted);
    }
    return ByteBuffer.wrap(expanded, 0, levels + wanted).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] withRoom(byte[] bytes, int length) {
    int needed = Math.addExact(length, PADDING_BYTES);
    return bytes.length >= needed ? bytes : new byte[Math.max(needed, needed + needed / 16)];
  }

  /** Decompresses to the same position in the other array, and returns the number of bytes. */
  private long expand(CompressionCodec codec, int from, int length, int wanted) throws IOException {
    return switch (codec) {
      // Snappy writes as many bytes as its input says, and the file may have changed since the
      // chain checked that.
      case SNAPPY ->
          Snappy.uncompressedLength(stored, from, length) == wanted
              ? Snappy.uncompress(stored, from, length, expanded, from)
              : -1;
      case ZSTD -> Zstd.decompressByteArray(expanded, from, wanted, stored, from, length);
      case LZ4_RAW ->
          LZ4Factory.fastestInstance()
              .safeDecompressor()
              .decompress(stored, from, length, expanded, from, wanted);
      case GZIP -> {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(stored, from, length))) {
          yield in.readNBytes(expanded, from, wanted + 1);
        }
      }
      case UNCOMPRESSED, LZO, BROTLI, LZ4 -> throw new IllegalArgumentException(codec.name());
    };
  }
}
