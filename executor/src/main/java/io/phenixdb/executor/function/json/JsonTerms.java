package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The terms under which an inverted index keeps a JSON value. A value that contains another has all
 * terms of that one.
 *
 * <p>Each scalar gives the hash of itself and of the member names on its path. Each name that the
 * operator {@code ?} finds gives the hash of that name. Terms are stored, so the hash is specified
 * in docs/formats/keys.md and must not change.
 */
final class JsonTerms {
  private static final long FNV_OFFSET = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private JsonTerms() {}

  /** The terms of a JSON value, each once. */
  static RowFunction ofValue(Arguments args) {
    return (row, out) -> {
      Set<Long> terms = new TreeSet<>();
      addScalars(args.string(0, row).strip(), terms);
      JsonAccess.names(args, row).forEach(name -> terms.add(ofName(name)));
      terms.forEach(term -> out.elements().appendLong(term));
      out.endArray();
    };
  }

  /** The terms of the names in an array of texts. */
  static RowFunction ofNames(Arguments args) {
    return (row, out) -> {
      ArrayColumn names = (ArrayColumn) args.column(0);
      for (int i = names.offsets()[row]; i < names.offsets()[row + 1]; i++) {
        if (!names.elements().isNull(i)) {
          out.elements().appendLong(ofName(((BytesColumn) names.elements()).string(i)));
        }
      }
      out.endArray();
    };
  }

  private static long ofName(String name) {
    return hash(FNV_OFFSET, '?', name);
  }

  /** A value, and the hash of the member names on its path. */
  private record Nested(JsonSlice json, long path) {}

  private static void addScalars(String json, Set<Long> terms) {
    Deque<Nested> unvisited =
        new ArrayDeque<>(List.of(new Nested(JsonSlice.of(json.strip()), FNV_OFFSET)));
    while (!unvisited.isEmpty()) {
      Nested next = unvisited.pop();
      JsonSlice value = next.json;
      switch (JsonAccess.typeOf(value.kind())) {
        case "object" ->
            value
                .members()
                .forEach((name, member) ->
                    unvisited.push(new Nested(member, hash(next.path, '.', name.characters()))));
        case "array" ->
            value.elements().forEach(element -> unvisited.push(new Nested(element, next.path)));
        case "string" -> terms.add(hash(next.path, '"', value.characters()));
        case "number" -> {
          BigDecimal number = new BigDecimal(value.toString()).stripTrailingZeros();
          terms.add(hash(next.path, '#', number.unscaledValue() + "e" + -number.scale()));
        }
        default -> terms.add(hash(next.path, '!', value.toString()));
      }
    }
  }

  /** Continues a 64-bit FNV-1a hash with a tag, a text in UTF-8, and a zero byte. */
  private static long hash(long before, char tag, String text) {
    long hash = (before ^ tag) * FNV_PRIME;
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (next & 0xFF)) * FNV_PRIME;
    }
    return hash * FNV_PRIME;
  }
}
