package io.phenixdb.storage.transaction.journal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what the bytes last seen under some number decode to. Consecutive commits repeat their
 * types and definitions, and comparing bytes costs less than hashing them. Thread-safe.
 */
final class RecentValues<T> {
  private static final int SLOTS = 256;

  private final Function<byte[], T> decoder;
  private final AtomicReferenceArray<@Nullable Known<T>> recent = new AtomicReferenceArray<>(SLOTS);

  /** For numbers that share a slot. */
  private final Map<ByteBuffer, T> all = new ConcurrentHashMap<>();

  private record Known<T>(ByteBuffer bytes, T value) {}

  RecentValues(Function<byte[], T> decoder) {
    this.decoder = decoder;
  }

  T get(long number, byte[] bytes) {
    int slot = Math.floorMod(number, SLOTS);
    if (recent.get(slot) instanceof Known<T> known && Arrays.equals(known.bytes().array(), bytes)) {
      return known.value();
    }
    if (all.size() > 16 * SLOTS) {
      all.clear();
    }
    ByteBuffer key = ByteBuffer.wrap(bytes);
    T value = all.computeIfAbsent(key, _ -> decoder.apply(bytes));
    recent.set(slot, new Known<>(key, value));
    return value;
  }
}
