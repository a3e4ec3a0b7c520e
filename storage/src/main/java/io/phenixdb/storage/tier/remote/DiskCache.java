package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An LRU cache of object ranges on the local disk, each in a file named {@code
 * OBJECT@OFFSET+LENGTH}. It outlives the process. A failed write is ignored, and damage is detected
 * when the block is decoded. Thread-safe.
 */
final class DiskCache {
  private static final Logger LOGGER = LoggerFactory.getLogger(DiskCache.class);

  private final Disk disk;
  private final Path folder;
  private final LongSupplier maxBytes;

  /** By object and offset. */
  private final Map<String, NavigableMap<Long, Part>> parts = new HashMap<>();

  /** The least recently used first. */
  private final Map<Part, Boolean> order = new LinkedHashMap<>(16, 0.75f, true);

  private long usedBytes;

  private record Part(String object, Span span) {
    String file() {
      return object + "@" + span.offsetBytes() + "+" + span.lengthBytes();
    }

    static @Nullable Part of(String file) {
      int at = file.lastIndexOf('@');
      int plus = file.indexOf('+', at);
      try {
        return at < 0 || plus < 0
            ? null
            : new Part(
                file.substring(0, at),
                new Span(
                    Long.parseLong(file.substring(at + 1, plus)),
                    Integer.parseInt(file.substring(plus + 1))));
      } catch (NumberFormatException e) {
        return null;
      }
    }
  }

  /**
   * Takes up what is in a folder.
   *
   * @param maxBytes how much there may be at the time; 0 for nothing
   */
  DiskCache(Disk disk, Path folder, LongSupplier maxBytes) {
    this.disk = disk;
    this.folder = folder;
    this.maxBytes = maxBytes;
    try {
      if (disk.isFolder(folder)) {
        for (Path file : disk.entries(folder)) {
          Part part = Part.of(String.valueOf(file.getFileName()));
          if (part != null && disk.sizeBytes(file) == part.span().lengthBytes()) {
            put(part);
          } else {
            delete(file); // The process ended while it was written.
          }
        }
      }
    } catch (IOException e) {
      LOGGER.warn("the cache in {} cannot be read: {}", folder, e.getMessage());
    }
  }

  private synchronized void put(Part part) {
    if (order.put(part, true) == null) {
      parts
          .computeIfAbsent(part.object(), key -> new TreeMap<>())
          .put(part.span().offsetBytes(), part);
      usedBytes += part.span().lengthBytes();
    }
  }

  /** The part that has some bytes, or null. */
  private synchronized @Nullable Part find(String object, Span span) {
    NavigableMap<Long, Part> known = parts.get(object);
    Map.Entry<Long, Part> nearest = known == null ? null : known.floorEntry(span.offsetBytes());
    return nearest == null || nearest.getValue().span().endBytes() < span.endBytes()
        ? null
        : nearest.getValue();
  }

  /** Whether some bytes are here. */
  boolean holds(String object, Span span) {
    return find(object, span) != null;
  }

  /** Some bytes, or null when they are not here. */
  byte @Nullable [] read(String object, Span span) {
    Part part = find(object, span);
    if (part == null) {
      return null;
    }
    try {
      byte[] bytes =
          disk.read(
              folder.resolve(part.file()),
              span.offsetBytes() - part.span().offsetBytes(),
              span.lengthBytes());
      synchronized (this) {
        var unused = order.get(part); // Counts as a use.
      }
      return bytes;
    } catch (IOException e) {
      remove(part); // It had to go meanwhile, or somebody has emptied the folder.
      return null;
    }
  }

  /** Keeps some bytes, if there is room. */
  void add(String object, long offsetBytes, byte[] bytes) {
    Part part = new Part(object, new Span(offsetBytes, bytes.length));
    long limit = maxBytes.getAsLong();
    if (bytes.length > limit / 4 || holds(object, part.span())) {
      return;
    }
    Path file = folder.resolve(part.file());
    try {
      disk.createFolders(folder);
      try (DiskFile out = disk.create(file)) {
        out.write(0, bytes, 0, bytes.length);
      }
      put(part);
      shrink(limit);
    } catch (IOException | DatabaseException e) {
      LOGGER.debug("{} is not kept: {}", file, e.getMessage());
    }
  }

  private void shrink(long limit) {
    List<Part> leaving = new ArrayList<>();
    synchronized (this) {
      long over = usedBytes - limit;
      Iterator<Part> eldest = order.keySet().iterator();
      while (over > 0 && eldest.hasNext()) {
        Part part = eldest.next();
        leaving.add(part);
        over -= part.span().lengthBytes();
      }
    }
    leaving.forEach(this::remove);
  }

  private void remove(Part part) {
    synchronized (this) {
      if (order.remove(part) == null) {
        return;
      }
      usedBytes -= part.span().lengthBytes();
      NavigableMap<Long, Part> known = parts.get(part.object());
      if (known != null && known.remove(part.span().offsetBytes(), part) && known.isEmpty()) {
        parts.remove(part.object());
      }
    }
    delete(folder.resolve(part.file()));
  }

  private void delete(Path file) {
    try {
      disk.delete(file);
    } catch (IOException e) {
      LOGGER.debug("{} stays: {}", file, e.getMessage());
    }
  }

  /** Forgets an object; returns whether anything of it was here. */
  boolean forget(String object) {
    List<Part> known;
    synchronized (this) {
      NavigableMap<Long, Part> all = parts.get(object);
      known = all == null ? List.of() : List.copyOf(all.values());
    }
    known.forEach(this::remove);
    return !known.isEmpty();
  }
}
