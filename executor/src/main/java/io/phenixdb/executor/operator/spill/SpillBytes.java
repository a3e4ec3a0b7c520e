package io.phenixdb.executor.operator.spill;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Bytes in a temporary file, which are appended and can be read at any offset. They are stored as
 * rows of one piece each, so they are limited, encrypted and deleted as spilled rows are.
 * Thread-safe.
 */
public final class SpillBytes implements AutoCloseable {
  private static final int PIECE_BYTES = 1 << 16;

  private final SpillFile file;

  /** Where each piece lies in the file, by the offset of its first byte. */
  private final NavigableMap<Long, Long> pieces = new TreeMap<>();

  private long sizeBytes;

  /** An empty file among those of a statement. */
  public SpillBytes(SpillFiles files) {
    this.file = files.create(List.of(DataType.VARBINARY), PIECE_BYTES, _ -> {});
  }

  public synchronized long sizeBytes() {
    return sizeBytes;
  }

  /** Appends bytes; 53100 when the disk is full, 53400 over the limit of temporary files. */
  public synchronized void append(byte[] bytes) {
    for (int from = 0; from < bytes.length; from += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, bytes.length - from);
      ColumnBuilder piece = new ColumnBuilder(DataType.VARBINARY, 1);
      piece.appendBytes(bytes, from, length);
      long position = file.sizeBytes();
      file.write(Batch.of(1, piece.build()));
      pieces.put(sizeBytes, position);
      sizeBytes += length;
    }
  }

  /** The bytes from an offset to the end of their piece. */
  private synchronized ByteBuffer restOfPiece(long offset) {
    Map.Entry<Long, Long> place = Objects.requireNonNull(pieces.floorEntry(offset));
    try (BatchCursor rows = file.readFrom(place.getValue())) {
      BytesColumn piece = (BytesColumn) Objects.requireNonNull(rows.next()).column(0);
      int start = piece.start(0) + (int) (offset - place.getKey());
      return ByteBuffer.wrap(piece.bytes(), start, piece.offsets()[1] - start);
    }
  }

  /** A read-only channel for one thread. Closing it keeps the bytes. */
  public SeekableByteChannel channel() {
    return new Reader();
  }

  @Override
  public synchronized void close() {
    file.close();
  }

  private final class Reader implements SeekableByteChannel {
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private long position;
    private boolean open = true;

    @Override
    public int read(ByteBuffer target) {
      if (position >= sizeBytes()) {
        return -1;
      }
      unread = unread.hasRemaining() ? unread : restOfPiece(position);
      int count = Math.min(target.remaining(), unread.remaining());
      target.put(unread.slice(unread.position(), count));
      unread.position(unread.position() + count);
      position += count;
      return count;
    }

    @Override
    public long position() {
      return position;
    }

    @Override
    public SeekableByteChannel position(long wanted) {
      position = wanted;
      unread = ByteBuffer.allocate(0);
      return this;
    }

    @Override
    public long size() {
      return sizeBytes();
    }

    @Override
    public int write(ByteBuffer source) {
      throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long size) {
      throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public void close() {
      open = false;
    }
  }
}
