package io.phenixdb.arrow.format;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.compression.AbstractCompressionCodec;
import org.apache.arrow.vector.compression.CompressionCodec;
import org.apache.arrow.vector.compression.CompressionUtil;
import org.apache.arrow.vector.compression.CompressionUtil.CodecType;
import org.apache.arrow.vector.compression.NoCompressionCodec;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/**
 * Decompresses the buffers of record batches; Arrow finds it as a service. Arrow's own LZ4 codec
 * expands a buffer on the heap without a limit, where this one stays within the allocator's.
 * Stateless.
 */
public final class BufferCodecs implements CompressionCodec.Factory {
  private static final int CHUNK_BYTES = 1 << 16;

  @Override
  public CompressionCodec createCodec(CodecType type) {
    return type == CodecType.NO_COMPRESSION ? NoCompressionCodec.INSTANCE : new Decompressor(type);
  }

  @Override
  public CompressionCodec createCodec(CodecType type, int level) {
    return createCodec(type);
  }

  private static final class Decompressor extends AbstractCompressionCodec {
    private final CodecType type;

    Decompressor(CodecType type) {
      this.type = type;
    }

    @Override
    public CodecType getCodecType() {
      return type;
    }

    @Override
    protected ArrowBuf doCompress(BufferAllocator allocator, ArrowBuf plain) {
      throw new UnsupportedOperationException("the server sends uncompressed batches");
    }

    @Override
    protected ArrowBuf doDecompress(BufferAllocator allocator, ArrowBuf compressed) {
      long start = CompressionUtil.SIZE_OF_UNCOMPRESSED_LENGTH;
      byte[] bytes = new byte[Math.toIntExact(compressed.writerIndex() - start)];
      compressed.getBytes(start, bytes);
      long length = readUncompressedLength(compressed);
      ArrowBuf plain = allocator.buffer(length);
      boolean complete = false;
      try (InputStream in = open(new ByteArrayInputStream(bytes))) {
        while (plain.writerIndex() < length) {
          byte[] chunk = in.readNBytes((int) Math.min(CHUNK_BYTES, length - plain.writerIndex()));
          if (chunk.length == 0) {
            throw new IOException("a compressed buffer is shorter than it declares");
          }
          plain.writeBytes(chunk);
        }
        complete = true;
        return plain;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        if (!complete) {
          plain.close();
        }
      }
    }

    private InputStream open(InputStream compressed) throws IOException {
      return type == CodecType.ZSTD
          ? new ZstdInputStream(compressed)
          : new FramedLZ4CompressorInputStream(compressed);
    }
  }
}
