package io.phenixdb.executor.function;

import java.lang.ref.SoftReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What one call in a plan has prepared last of each of its arguments. Thread-safe. */
final class PreparedArguments {
  /** Soft, because no budget counts what a cached plan keeps. The array is never changed. */
  private volatile @Nullable SoftReference<@Nullable Entry[]> latest;

  /** A text and what a preparation has made of it. */
  @SuppressWarnings("ArrayRecordComponent")
  record Entry(Preparation<?> preparation, byte[] text, Object value) {
    boolean isBy(Preparation<?> other) {
      return preparation.equals(other);
    }

    /** A parameter comes as the same array again, so that its length costs nothing. */
    boolean isOf(byte[] bytes, int start, int end) {
      return (bytes == text && end - start == text.length)
          || Arrays.equals(text, 0, text.length, bytes, start, end);
    }
  }

  @Nullable Entry get(int argument) {
    @Nullable Entry[] entries = entries();
    return argument < entries.length ? entries[argument] : null;
  }

  /** An entry that is lost in a race is prepared again. */
  void put(int argument, Entry entry) {
    @Nullable Entry[] old = entries();
    @Nullable Entry[] entries = Arrays.copyOf(old, Math.max(old.length, argument + 1));
    entries[argument] = entry;
    latest = new SoftReference<>(entries);
  }

  private @Nullable Entry[] entries() {
    SoftReference<@Nullable Entry[]> kept = latest;
    @Nullable Entry[] entries = kept == null ? null : kept.get();
    return entries == null ? new Entry[0] : entries;
  }
}
