package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value of HSTORE. Its key has the names and values in turns, as {@link PackedValues}.
 *
 * @param pairs in the order of their names, which are distinct
 */
public record Hstore(List<Pair> pairs) {
  /** A text in UTF-8 that is part of an array. Shorter texts sort first. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Text(byte[] bytes, int start, int length) implements Comparable<Text> {
    static Text of(String text) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return new Text(bytes, 0, bytes.length);
    }

    @Override
    public int compareTo(Text other) {
      return length != other.length
          ? length - other.length
          : Arrays.compareUnsigned(
              bytes, start, start + length, other.bytes, other.start, other.start + length);
    }

    @Override
    public String toString() {
      return new String(bytes, start, length, StandardCharsets.UTF_8);
    }
  }

  /** A name with its value. */
  public record Pair(Text name, @Nullable Text value) {}

  /** The value of any pairs, whose list it takes over. Of two equal names the first counts. */
  public static Hstore of(List<Pair> pairs) {
    pairs.sort((one, other) -> one.name.compareTo(other.name));
    int kept = 0;
    for (int i = 0; i < pairs.size(); i++) {
      if (kept == 0 || pairs.get(kept - 1).name.compareTo(pairs.get(i).name) != 0) {
        pairs.set(kept++, pairs.get(i));
      }
    }
    return new Hstore(kept == pairs.size() ? pairs : pairs.subList(0, kept));
  }

  /** The value of the stored form between two positions. Its texts are not copied. */
  public static Hstore decode(byte[] bytes, int start, int end) {
    PackedReader in = new PackedReader(bytes, start, end);
    int count = in.count() / 2;
    List<Pair> pairs = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      pairs.add(new Pair(Objects.requireNonNull(text(bytes, in)), text(bytes, in)));
    }
    return new Hstore(pairs);
  }

  private static @Nullable Text text(byte[] bytes, PackedReader in) {
    int length = in.length();
    return length < 0 ? null : new Text(bytes, in.skip(length), length);
  }

  /** The stored form. */
  public byte[] encode() {
    ByteWriter key = new ByteWriter(32 * pairs.size());
    key.putVarLong(2L * pairs.size());
    for (Pair pair : pairs) {
      PackedValues.writeBytes(key, pair.name.bytes, pair.name.start, pair.name.length);
      if (pair.value instanceof Text value) {
        PackedValues.writeBytes(key, value.bytes, value.start, value.length);
      } else {
        key.putByte(PackedValues.NULL);
      }
    }
    return ExtendedValues.of(key.array(), key.size(), key.size());
  }

  /** The index of the pair with a name; -1 if there is none, or the name is null. */
  public int indexOf(@Nullable Text name) {
    int low = 0;
    int high = pairs.size();
    while (name != null && low < high) {
      int middle = (low + high) >>> 1;
      int order = pairs.get(middle).name.compareTo(name);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return -1;
  }

  /** The value of a name; null if that is NULL or missing. */
  public @Nullable Text get(@Nullable Text name) {
    int index = indexOf(name);
    return index < 0 ? null : pairs.get(index).value;
  }

  /** Whether it has a name with the same value. */
  public boolean contains(Pair pair) {
    int index = indexOf(pair.name);
    if (index < 0) {
      return false;
    }
    Text own = pairs.get(index).value;
    return own == null ? pair.value == null : pair.value != null && own.compareTo(pair.value) == 0;
  }
}
