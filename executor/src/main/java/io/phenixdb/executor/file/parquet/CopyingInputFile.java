package io.phenixdb.executor.file.parquet;

import dev.hardwood.InputFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

/**
 * A file whose ranges are copies. The library's own mapping lasts until a garbage collection, and
 * ours could end while one of the library's threads decompresses it in native code. Thread-safe.
 */
final class CopyingInputFile implements InputFile {
  /** Larger ranges, which are whole column chunks, stay off the heap. */
  private static final int MAX_HEAP_BYTES = 1 << 18;

  private final String name;
  private final SeekableByteChannel channel;

  CopyingInputFile(SourceFile file) {
    this.name = file.name();
    this.channel = file.channel();
  }

  @Override
  public void open() {
    // The constructor has opened the channel.
  }

  @Override
  public ByteBuffer readRange(long offset, int length) throws IOException {
    if (offset < 0 || length < 0 || offset > length() - length) {
      throw missing(offset, length);
    }
    ByteBuffer range =
        length <= MAX_HEAP_BYTES
            ? ByteBuffer.allocate(length)
            : ScratchFiles.allocate(length).asByteBuffer();
    fill(range, offset);
    return range.flip();
  }

  private synchronized void fill(ByteBuffer range, long offset) throws IOException {
    channel.position(offset);
    while (range.hasRemaining()) {
      if (channel.read(range) < 0) {
        throw missing(offset, range.limit());
      }
    }
  }

  private static EOFException missing(long offset, int length) {
    return new EOFException("there are no " + length + " bytes at " + offset);
  }

  @Override
  public long length() throws IOException {
    return channel.size();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
