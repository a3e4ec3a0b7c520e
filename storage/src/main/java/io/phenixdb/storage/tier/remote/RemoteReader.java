package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.tier.ObjectStore.Span;
import io.phenixdb.storage.tier.RemoteStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of remote objects. It coalesces nearby ranges, sends requests concurrently, and
 * caches the responses briefly in memory and longer on disk. Thread-safe; the caller closes it.
 */
final class RemoteReader implements AutoCloseable {
  /** Requests under way, of all readers of a database. */
  private static final int REQUESTS = 8;

  /** Two ranges with at most this gap are read in one request. */
  private static final int GAP_BYTES = 256 << 10;

  /** What one request asks for at most, unless a single range is larger. */
  private static final int REQUEST_BYTES = 8 << 20;

  /** What has come, or is to come, takes this much of the heap, and no more than a share of it. */
  private static final long MAX_MEMORY_BYTES = 64L << 20;

  private static final int MEMORY_SHARE = 32;

  /** How long a statement waits before it looks whether it is still wanted. */
  private static final int CHECK_MILLIS = 50;

  private final long memoryBytes = Math.min(MAX_MEMORY_BYTES, HeapLimit.bytes() / MEMORY_SHARE);
  private final DiskCache cache;
  private final Semaphore permits = new Semaphore(REQUESTS, true);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * The components of a {@link RemoteUse}, which would keep our class loader on a host's thread.
   */
  private final ThreadLocal<long[]> uses = new ThreadLocal<>();

  private final Map<String, NavigableMap<Long, Fetch>> fetches = new HashMap<>();
  private final ArrayDeque<Fetch> order = new ArrayDeque<>();
  private long heldBytes;

  private record Fetch(String object, Span span, CompletableFuture<byte[]> bytes) {}

  RemoteReader(DiskCache cache) {
    this.cache = cache;
  }

  /** What the calling thread has asked for, and how long it has waited. */
  RemoteUse use() {
    return uses.get() instanceof long[] use
        ? new RemoteUse(use[0], use[1], use[2])
        : RemoteUse.NONE;
  }

  private void count(RemoteUse more) {
    RemoteUse sum = use().plus(more);
    uses.set(new long[] {sum.requests(), sum.bytes(), sum.nanos()});
  }

  /**
   * Some bytes of an object.
   *
   * @param store opened when it is needed
   * @param name its name there
   * @param object what it is called here, unlike all others
   */
  ByteBuffer read(Supplier<RemoteStore> store, String name, String object, Span span) {
    Fetch fetch = find(object, span);
    if (fetch == null) {
      byte[] cached = cache.read(object, span);
      if (cached != null) {
        return ByteBuffer.wrap(cached);
      }
      fetch = start(store, name, object, span);
    }
    int from = (int) (span.offsetBytes() - fetch.span().offsetBytes());
    return ByteBuffer.wrap(await(fetch), from, span.lengthBytes()).slice().asReadOnlyBuffer();
  }

  private byte[] await(Fetch fetch) {
    long begin = System.nanoTime();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return fetch.bytes().get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          RemoteWait.check();
        } catch (InterruptedException e) {
          interrupted = true; // The answer comes in bounded time.
        }
      }
    } catch (ExecutionException e) {
      // One for each who asks: exceptions have the stack of whoever throws them.
      DatabaseException cause = (DatabaseException) Objects.requireNonNull(e.getCause());
      throw new DatabaseException(cause.state(), String.valueOf(cause.getMessage()), cause);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      count(new RemoteUse(0, 0, System.nanoTime() - begin));
    }
  }

  /** Asks for ranges that will be read soon, as far as there is room for them. */
  void fetchAhead(Supplier<RemoteStore> store, String name, String object, List<Span> wanted) {
    List<Span> missing = new ArrayList<>();
    for (Span span : wanted) {
      if (find(object, span) == null && !cache.holds(object, span)) {
        missing.add(span);
      }
    }
    for (Span span : merged(missing)) {
      if (hasRoom(span.lengthBytes())) {
        var unused = start(store, name, object, span);
      }
    }
  }

  /** The same bytes, and some between them, in fewer ranges. */
  static List<Span> merged(List<Span> spans) {
    List<Span> merged = new ArrayList<>();
    for (Span span : spans.stream().sorted(Comparator.comparingLong(Span::offsetBytes)).toList()) {
      Span last = merged.isEmpty() ? null : merged.getLast();
      if (last != null
          && span.offsetBytes() - last.endBytes() <= GAP_BYTES
          && span.endBytes() - last.offsetBytes() <= REQUEST_BYTES) {
        long end = Math.max(last.endBytes(), span.endBytes());
        merged.set(
            merged.size() - 1, new Span(last.offsetBytes(), (int) (end - last.offsetBytes())));
      } else {
        merged.add(span);
      }
    }
    return merged;
  }

  private synchronized boolean hasRoom(long bytes) {
    makeRoom(bytes);
    return heldBytes == 0 || heldBytes + bytes <= memoryBytes;
  }

  /** Evicts the oldest ranges that have arrived. */
  private void makeRoom(long bytes) {
    while (heldBytes + bytes > memoryBytes
        && !order.isEmpty()
        && order.getFirst().bytes().isDone()) {
      drop(order.removeFirst());
    }
  }

  private void drop(Fetch fetch) {
    heldBytes -= fetch.span().lengthBytes();
    NavigableMap<Long, Fetch> known = fetches.get(fetch.object());
    if (known != null && known.remove(fetch.span().offsetBytes(), fetch) && known.isEmpty()) {
      fetches.remove(fetch.object());
    }
  }

  private synchronized @Nullable Fetch find(String object, Span span) {
    NavigableMap<Long, Fetch> known = fetches.get(object);
    Map.Entry<Long, Fetch> nearest = known == null ? null : known.floorEntry(span.offsetBytes());
    return nearest == null || nearest.getValue().span().endBytes() < span.endBytes()
        ? null
        : nearest.getValue();
  }

  private Fetch start(Supplier<RemoteStore> store, String name, String object, Span span) {
    Fetch fetch = new Fetch(object, span, new CompletableFuture<>());
    synchronized (this) {
      makeRoom(span.lengthBytes());
      Fetch before =
          fetches.computeIfAbsent(object, key -> new TreeMap<>()).put(span.offsetBytes(), fetch);
      if (before != null) {
        order.remove(before);
        heldBytes -= before.span().lengthBytes();
      }
      order.add(fetch);
      heldBytes += span.lengthBytes();
    }
    count(new RemoteUse(1, span.lengthBytes(), 0));
    threads.execute(() -> run(store, name, fetch));
    return fetch;
  }

  private void run(Supplier<RemoteStore> store, String name, Fetch fetch) {
    permits.acquireUninterruptibly();
    byte[] bytes;
    try {
      ByteBuffer range =
          store.get().getRange(name, fetch.span().offsetBytes(), fetch.span().lengthBytes());
      bytes = new byte[range.remaining()];
      range.get(bytes);
    } catch (Throwable e) {
      forget(fetch); // Who asks next tries again.
      fetch
          .bytes()
          .completeExceptionally(
              e instanceof DatabaseException
                  ? e
                  : new DatabaseException(SqlState.IO_ERROR, "cannot read " + name + ": " + e, e));
      return;
    } finally {
      permits.release();
    }
    // First: whoever closes the database once it has an answer ends this thread.
    cache.add(fetch.object(), fetch.span().offsetBytes(), bytes);
    fetch.bytes().complete(bytes);
  }

  private synchronized void forget(Fetch fetch) {
    if (order.remove(fetch)) {
      drop(fetch);
    }
  }

  /** Forgets copies of an object; returns whether there were any. */
  boolean forget(String object) {
    synchronized (this) {
      NavigableMap<Long, Fetch> known = fetches.get(object);
      if (known != null) {
        for (Fetch fetch : List.copyOf(known.values())) {
          forget(fetch);
        }
        cache.forget(object);
        return true;
      }
    }
    return cache.forget(object);
  }

  /** Ends what is under way. */
  @Override
  public void close() {
    var unused = threads.shutdownNow();
  }
}
