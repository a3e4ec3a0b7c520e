package io.phenixdb.storage.transaction.journal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The content of one commit in the {@link ChangeFeed}. It keeps the places of its parts, and reads
 * them again when they are needed, so it may be larger than the heap. Confined to one thread.
 */
final class FeedCommit {
  private final JournalQueue queue;
  private final long logIndex;

  /** By the offset of each part in the content. */
  private final NavigableMap<Long, JournalQueue.Place> places = new TreeMap<>();

  private long size;

  /** The parts that were read last. */
  private byte[] window = {};

  private long windowStart;

  FeedCommit(JournalQueue queue, long logIndex) {
    this.queue = queue;
    this.logIndex = logIndex;
  }

  /** The start of each entry of the feed. */
  record Header(long logIndex, long timestamp, int part, boolean last) {
    static Header read(ByteReader in) {
      return new Header(in.getLong(), in.getLong(), in.getInt(), in.getByte() == 1);
    }
  }

  /** Takes an entry if it is the next part, and returns whether the commit is complete. */
  boolean add(Header header, JournalQueue.Place place, ByteReader content) {
    if (header.logIndex() != logIndex || header.part() != places.size()) {
      return false;
    }
    places.put(size, place);
    size += content.remaining();
    if (header.part() == 0) {
      window = content.getBytes(content.remaining());
    }
    return header.last();
  }

  boolean hasOnePart() {
    return places.size() == 1;
  }

  /** A position in the content. */
  final class Cursor {
    private long offset;

    Cursor(long offset) {
      this.offset = offset;
    }

    long offset() {
      return offset;
    }

    boolean isAtEnd() {
      return offset == size;
    }

    /**
     * Decodes the next item. Items have no length prefix, so one that is cut off is decoded again
     * from more parts.
     */
    <T> T read(Function<ByteReader, T> decoder) {
      long wantedBytes = 1;
      while (true) {
        ByteReader in = bytes(offset, Math.min(size, offset + wantedBytes));
        int available = in.remaining();
        try {
          T item = decoder.apply(in);
          offset += in.position();
          return item;
        } catch (DatabaseException e) {
          if (e.state() != SqlState.DATA_CORRUPTED || offset + available == size) {
            throw e;
          }
          wantedBytes = 2L * available;
        }
      }
    }
  }

  /** A reader from one offset to at least another one. */
  ByteReader bytes(long from, long to) {
    if (from < windowStart || to > windowStart + window.length) {
      long start = requireNonNull(places.floorKey(from));
      long end = requireNonNullElse(places.ceilingKey(to), size);
      ByteBuffer parts = ByteBuffer.allocate(Math.toIntExact(end - start));
      long overlap = start < windowStart ? 0 : windowStart + window.length - start;
      if (overlap > 0) {
        parts.put(window, (int) (start - windowStart), (int) overlap);
      }
      UninterruptibleCall.run(() -> fill(parts, start + parts.position()));
      window = parts.array();
      windowStart = start;
    }
    return new ByteReader(ByteBuffer.wrap(window).position((int) (from - windowStart)), this);
  }

  private void fill(ByteBuffer parts, long start) {
    Iterator<JournalQueue.Place> expected = places.tailMap(start).values().iterator();
    queue.readIfOpen(
        requireNonNull(places.get(start)),
        (place, in) ->
            place.equals(expected.next())
                && Header.read(in).logIndex() == logIndex
                && in.transferTo(parts).hasRemaining());
    if (parts.hasRemaining()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "retention or VACUUM FULL has replaced commit "
              + logIndex
              + " in the change feed while it was read");
    }
  }

  @Override
  public String toString() {
    return "the change feed at log index " + logIndex;
  }
}
