package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.SearchCancellation;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a store's vectors in GPU memory, or of a prefix if not all fit. Searches bring it up to
 * date, each by a bounded amount.
 *
 * <p>A slot is marked as copied <em>before</em> it is read, and the writer takes the mark away
 * <em>after</em> it has written: so a vector whose addition has returned is on the card or is known
 * not to be. A removed vector stays until its slot is used again, which costs time alone.
 *
 * <p>{@link #written} is called by the store's writer, all else under the lock of the {@link Gpu}.
 */
final class StoreCopy {
  /** Room is made for one part in this many more, and made again when as much is lacking. */
  private static final int GROWTH = 8;

  private final VectorStore store;

  /** Guarded by itself. */
  private final BitSet copied = new BitSet();

  private @Nullable CardMemory memory;
  private @Nullable Tiles tiles;
  private volatile int searchedSlots;

  StoreCopy(VectorStore store) {
    this.store = store;
  }

  /** Notes that a slot has got another vector. */
  void written(int slot) {
    synchronized (copied) {
      copied.clear(slot);
    }
  }

  /** Slots that the card has measured in the last search. */
  int searchedSlots() {
    return searchedSlots;
  }

  /**
   * The least keys of the first tiles, as far as they are up to date; null when none is.
   *
   * @param copyFloats the most that is copied first
   */
  float @Nullable [] leastKeys(Card card, KeyBounds bounds, int copyFloats) {
    Tiles room = room(card);
    int current = room == null ? 0 : update(room, Math.max(1, copyFloats / store.dimension()));
    searchedSlots = current * Tiles.WIDTH;
    return room == null || current == 0 ? null : room.leastKeys(bounds, current);
  }

  private @Nullable Tiles room(Card card) {
    int held = tiles == null ? 0 : tiles.count();
    int needed = store.end() / Tiles.WIDTH;
    if (needed > held + held / GROWTH) {
      long possible = held + card.spareBytes() / Tiles.bytesOfOne(store.dimension());
      long wanted = Math.min(needed + needed / GROWTH, Integer.MAX_VALUE / Tiles.WIDTH);
      if (possible > held + held / GROWTH) {
        release();
        CardMemory allocated = new CardMemory(card);
        memory = allocated;
        try {
          tiles = new Tiles(allocated, store.dimension(), (int) Math.min(wanted, possible));
        } catch (GpuException e) {
          release();
          throw e;
        }
      }
    }
    return tiles;
  }

  /** Copies what is lacking, at most this many slots; returns the tiles that are complete then. */
  private int update(Tiles room, int mostSlots) {
    int end = Math.min(store.end() / Tiles.WIDTH, room.count()) * Tiles.WIDTH;
    int[] slots = {};
    try {
      int complete;
      synchronized (copied) {
        slots =
            IntStream.iterate(copied.nextClearBit(0), s -> s < end, s -> copied.nextClearBit(s + 1))
                .limit(mostSlots)
                .toArray();
        for (int slot : slots) {
          copied.set(slot);
        }
        complete = Math.min(end, copied.nextClearBit(0)) / Tiles.WIDTH;
      }
      room.put(slots, this::read);
      return complete;
    } catch (RuntimeException | Error e) {
      for (int slot : slots) {
        written(slot);
      }
      throw e;
    }
  }

  private void read(int slot, float[] out, int offset) {
    SearchCancellation.check();
    store.read(slot, out, offset);
  }

  /** Frees the copy; a search makes it again. */
  void release() {
    CardMemory allocated = memory;
    memory = null;
    tiles = null;
    searchedSlots = 0;
    synchronized (copied) {
      copied.clear();
    }
    if (allocated != null) {
      allocated.close();
    }
  }
}
