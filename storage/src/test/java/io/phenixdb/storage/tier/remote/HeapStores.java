package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStoreProvider;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Object stores on the heap, {@code heap://NAME}, that can lose an answer. */
public final class HeapStores implements RemoteStoreProvider {
  private static final Map<String, HeapStore> STORES = new ConcurrentHashMap<>();

  /** The store of a location. */
  static HeapStore of(String location) {
    return STORES.computeIfAbsent(location, HeapStore::new);
  }

  @Override
  public String scheme() {
    return "heap";
  }

  @Override
  public RemoteStore open(String location, RemoteOptions options) {
    return of(location);
  }

  /** One store. */
  static final class HeapStore implements RemoteStore {
    private final String location;
    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();

    /** Requests until one is fulfilled, but not answered; negative for never. */
    final AtomicInteger answersUntilLoss = new AtomicInteger(-1);

    /** Ranges that were read. */
    final AtomicInteger reads = new AtomicInteger();

    private HeapStore(String location) {
      this.location = location;
    }

    private void answer() {
      if (answersUntilLoss.getAndDecrement() == 0) {
        throw new DatabaseException(SqlState.IO_ERROR, "no answer from " + location);
      }
    }

    private byte[] get(String name) {
      byte[] bytes = objects.get(name);
      if (bytes == null) {
        throw new DatabaseException(SqlState.DATA_CORRUPTED, location(name) + " is missing");
      }
      return bytes;
    }

    @Override
    public void put(String name, StoredImage image) {
      try (InputStream in = image.open()) {
        objects.put(name, in.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      answer();
    }

    @Override
    public boolean putNew(String name, byte[] content) {
      boolean isNew = objects.putIfAbsent(name, content) == null;
      answer();
      return isNew;
    }

    @Override
    public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
      reads.incrementAndGet();
      int from = (int) offsetBytes;
      return ByteBuffer.wrap(Arrays.copyOfRange(get(name), from, from + lengthBytes));
    }

    @Override
    public long sizeBytes(String name) {
      return get(name).length;
    }

    @Override
    public boolean exists(String name) {
      return objects.containsKey(name);
    }

    @Override
    public Map<String, Long> sizes() {
      Map<String, Long> sizes = new TreeMap<>();
      objects.forEach((name, bytes) -> sizes.put(name, (long) bytes.length));
      return sizes;
    }

    @Override
    public void delete(String name) {
      objects.remove(name);
      answer();
    }

    @Override
    public String location(String name) {
      return location + "/" + name;
    }

    @Override
    public void close() {}
  }
}
