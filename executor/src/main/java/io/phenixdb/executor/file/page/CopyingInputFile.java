package io.phenixdb.executor.file.page;

import dev.hardwood.InputFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;

/**
 * A file whose ranges are copies. The library's own mapping lasts until a garbage collection, and
 * ours could end while one of the library's threads decompresses it in native code. Thread-safe.
 */
public final class CopyingInputFile implements InputFile {
  /** Larger ranges, which are whole column chunks, stay off the heap. */
  private static final int MAX_HEAP_BYTES = 1 << 18;

  /** The JDK reads through a native buffer of the same size, which each thread keeps. */
  private static final int MAX_READ_BYTES = 1 << 17;

  private final String name;
  private final SeekableByteChannel channel;

  /** Opens a file. */
  public CopyingInputFile(SourceFile file) {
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

  /** Fills a buffer from its beginning to its limit with the bytes at an offset. */
  void fill(ByteBuffer range, long offset) throws IOException {
    int length = range.limit();
    while (range.position() < length) {
      range.limit(range.position() + Math.min(length - range.position(), MAX_READ_BYTES));
      if (read(range, offset + range.position()) < 0) {
        throw missing(offset, length);
      }
    }
  }

  private int read(ByteBuffer range, long offset) throws IOException {
    if (channel instanceof FileChannel file) {
      return file.read(range, offset);
    }
    synchronized (this) {
      return channel.position(offset).read(range);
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
