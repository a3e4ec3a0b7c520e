package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A half-open range of encoded keys, with bounds from {@link KeyEncoder}. Immutable. */
public final class KeyRange {
  /** Every key. */
  public static final KeyRange ALL = new KeyRange(new byte[0], new KeyEncoder().after());

  private static final Comparator<KeyRange> BY_START =
      (left, right) -> Arrays.compareUnsigned(left.from, right.from);

  private final byte[] from;
  private final byte[] to;

  /** The keys at or after {@code from} and before {@code to}. The arrays are not copied. */
  public KeyRange(byte[] from, byte[] to) {
    this.from = from;
    this.to = to;
  }

  /** The keys that start with the content of an encoder. */
  public static KeyRange startingWith(KeyEncoder prefix) {
    return new KeyRange(prefix.before(), prefix.after());
  }

  /** The keys that start with some encoded values. */
  public static KeyRange startingWith(byte[] prefix) {
    return new KeyRange(prefix, KeyEncoder.after(prefix, prefix.length));
  }

  /** The lower and the upper bound; not to be changed. */
  public byte[][] bounds() {
    return new byte[][] {from, to};
  }

  /** Whether no key lies in the range. */
  public boolean isEmpty() {
    return Arrays.compareUnsigned(from, to) >= 0;
  }

  /** The range with another lower bound. */
  public KeyRange startingAt(byte[] bound) {
    return new KeyRange(bound, to);
  }

  /** The range with another upper bound. */
  public KeyRange endingAt(byte[] bound) {
    return new KeyRange(from, bound);
  }

  /** The keys that lie in both ranges. */
  public KeyRange intersect(KeyRange other) {
    return new KeyRange(
        Arrays.compareUnsigned(from, other.from) >= 0 ? from : other.from,
        Arrays.compareUnsigned(to, other.to) <= 0 ? to : other.to);
  }

  /** The keys of this range that a reader in some direction meets after those of another. */
  public KeyRange beyond(KeyRange passed, boolean descending) {
    return intersect(descending ? ALL.endingAt(passed.from) : ALL.startingAt(passed.to));
  }

  /** The keys that start with this range's lower bound and continue with a key of another range. */
  public KeyRange followedBy(KeyRange next) {
    return new KeyRange(concat(from, next.from), concat(from, next.to));
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  /** The same keys as ascending ranges that neither overlap nor are empty. */
  public static List<KeyRange> union(List<KeyRange> ranges) {
    List<KeyRange> sorted = new ArrayList<>(ranges);
    sorted.sort(BY_START);
    List<KeyRange> disjoint = new ArrayList<>(sorted.size());
    for (KeyRange next : sorted) {
      if (next.isEmpty()) {
        continue;
      }
      if (disjoint.isEmpty() || Arrays.compareUnsigned(disjoint.getLast().to, next.from) < 0) {
        disjoint.add(next);
      } else if (Arrays.compareUnsigned(disjoint.getLast().to, next.to) < 0) {
        disjoint.add(new KeyRange(disjoint.removeLast().from, next.to));
      }
    }
    return disjoint;
  }

  /** Whether the content of an encoder lies in one of the ranges of a {@link #union}. */
  public static boolean contains(List<KeyRange> union, KeyEncoder key) {
    byte[] bytes = key.before();
    int found = Collections.binarySearch(union, new KeyRange(bytes, bytes), BY_START);
    int last = found >= 0 ? found : -found - 2;
    return last >= 0 && Arrays.compareUnsigned(bytes, union.get(last).to) < 0;
  }

  /** The part of the range that a reader has passed once it has read a key. */
  KeyRange through(EncodedKey key, boolean descending) {
    // A short key is padded with zeros, which must not count as a part of it.
    byte[] bytes = key.padded();
    if (!descending) {
      return new KeyRange(from, bytes);
    }
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    return new KeyRange(Arrays.copyOf(bytes, length), to);
  }

  EncodedKey from() {
    return EncodedKey.of(from);
  }

  EncodedKey to() {
    return EncodedKey.of(to);
  }

  /**
   * The encoded values of the leading columns, if all keys of the range agree in them; else null.
   */
  public byte @Nullable [] commonPrefix(List<DataType> types) {
    int end = 0;
    for (int i = 0; i < types.size() && end >= 0; i++) {
      end = KeyEncoder.endOfValue(types.get(i), from, end);
    }
    return end >= 0 && end <= to.length && Arrays.equals(from, 0, end, to, 0, end)
        ? Arrays.copyOf(from, end)
        : null;
  }
}
