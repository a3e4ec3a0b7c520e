package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the file of a damaged segment by the same one of another machine. Machines freeze the
 * same rows, and so mostly write the same files; where none has this one any more, the whole
 * database is copied. Thread-safe: one segment at a time.
 */
final class SegmentRepair {
  private static final Logger LOGGER = LoggerFactory.getLogger(SegmentRepair.class);

  private static final int PIECE_BYTES = 1 << 20;

  private final NodeRecovery recovery;
  private boolean closed;

  SegmentRepair(NodeRecovery recovery) {
    this.recovery = recovery;
  }

  /** What is the same for equal segments: the digest in the name, the size and the checksum. */
  private static String content(String name, long sizeBytes, long crc32c) {
    return name.substring(name.lastIndexOf('-') + 1) + "-" + sizeBytes + "-" + crc32c;
  }

  /** The bytes of a segment that another machine asks for; null when there is none like it. */
  static @Nullable InputStream find(String content, DatabaseState state, SegmentStores depot) {
    return state.tables().stream()
        .flatMap(table -> table.segments().stream())
        .filter(own -> content(own.name(), own.sizeBytes(), own.crc32c()).equals(content))
        .findFirst()
        .map(own -> new Bytes(depot.store(own.tier()), own.name(), own.sizeBytes()))
        .orElse(null);
  }

  /**
   * Returns when a segment is whole.
   *
   * @param temporary where it is put together
   * @param damage what was found; thrown when nothing can be done about it
   */
  synchronized void repair(
      Segment.Address segment, ObjectStore store, NewFile temporary, DatabaseException damage) {
    if (closed) {
      throw damage;
    } else if (isWhole(segment, store)) {
      return; // By another reader.
    }
    String location = store.location(segment.name());
    String content = content(segment.name(), segment.sizeBytes(), segment.crc32c());
    if (recovery.fetch(content, in -> take(in, segment, store, temporary))) {
      LOGGER.warn(
          "{} was damaged, and has been fetched from another node; check the disk", location);
      return;
    }
    if (!recovery.mayCopy()) {
      throw damage;
    }
    DatabaseException why =
        new DatabaseException(
            SqlState.DATA_CORRUPTED,
            location
                + " is damaged, and no other node has the same file; this node copies the database"
                + " anew, run the statement again then or on another node",
            damage);
    recovery.halt(why);
    throw why;
  }

  private static boolean isWhole(Segment.Address segment, ObjectStore store) {
    try {
      SegmentStores.verify(store, segment.name(), segment.sizeBytes(), segment.crc32c());
      return true;
    } catch (DatabaseException e) {
      return false;
    }
  }

  private static boolean take(
      InputStream in, Segment.Address segment, ObjectStore store, NewFile temporary) {
    try {
      try {
        if (!write(in, segment, temporary)) {
          return false;
        }
        store.put(
            segment.name(),
            new StoredImage.InFile(temporary.disk(), temporary.path(), segment.sizeBytes()));
        return true;
      } finally {
        temporary.disk().delete(temporary.path());
      }
    } catch (IOException e) {
      LOGGER.warn("{} was not fetched: {}", store.location(segment.name()), e.getMessage());
      return false;
    }
  }

  /** Tells whether it is the segment: the other machine's file may be damaged, too. */
  private static boolean write(InputStream in, Segment.Address segment, NewFile to)
      throws IOException {
    CRC32C crc = new CRC32C();
    long sizeBytes = 0;
    to.disk().createFolders(Objects.requireNonNull(to.path().getParent()));
    try (DiskFile out = to.disk().create(to.path())) {
      byte[] piece = in.readNBytes(PIECE_BYTES);
      while (piece.length > 0 && sizeBytes <= segment.sizeBytes()) {
        out.write(sizeBytes, piece, 0, piece.length);
        crc.update(piece);
        sizeBytes += piece.length;
        piece = in.readNBytes(PIECE_BYTES);
      }
      out.force();
    }
    return sizeBytes == segment.sizeBytes() && crc.getValue() == segment.crc32c();
  }

  /** Writes nothing any more: the directory may be another database's soon. */
  synchronized void close() {
    closed = true;
  }

  /** An object from its beginning to its end. */
  private static final class Bytes extends InputStream {
    private final ObjectStore store;
    private final String name;
    private final long sizeBytes;
    private long offsetBytes;

    Bytes(ObjectStore store, String name, long sizeBytes) {
      this.store = store;
      this.name = name;
      this.sizeBytes = sizeBytes;
    }

    @Override
    public int read() {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int start, int most) {
      if (offsetBytes == sizeBytes) {
        return -1;
      }
      int count = (int) Math.min(most, sizeBytes - offsetBytes);
      ByteBuffer range = store.getRange(name, offsetBytes, count);
      range.get(into, start, count);
      offsetBytes += count;
      return count;
    }
  }
}
