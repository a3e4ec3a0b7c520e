package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The positions of the top-level elements or members of a long document that a call reads again and
 * again, such as a variable in a loop. They count from the document's root. Thread-safe: a race
 * only repeats work.
 */
final class JsonDirectory {
  /** A shorter document is searched about as quickly as its directory is found. */
  private static final int MIN_BYTES = 1024;

  private final JsonBytes document;
  private volatile boolean used;
  private volatile int @Nullable [] elements;
  private volatile @Nullable Map<String, Integer> members;

  private JsonDirectory(byte[] json) {
    this.document = new JsonBytes(json, 0, json.length, false);
  }

  /** That of the first argument; null unless it is a long constant that has been read before. */
  static @Nullable JsonDirectory of(Arguments args, int row) {
    if (!args.constant(0) || args.end(0, row) - args.start(0, row) < MIN_BYTES) {
      return null;
    }
    JsonDirectory directory = args.preparedBytes(0, row, JsonDirectory::new);
    if (directory.used) {
      return directory;
    }
    directory.used = true;
    return null;
  }

  /** As {@link JsonBytes#length} for the root. */
  int length() {
    return elements().length;
  }

  /** As {@link JsonBytes#element} for the root of a copy of the document. */
  int element(JsonBytes copy, long index) {
    int[] all = elements();
    long at = index < 0 ? all.length + index : index;
    return at < 0 || at >= all.length ? JsonBytes.NONE : in(copy, all[(int) at]);
  }

  /** As {@link JsonBytes#member} for the root of a copy of the document, which is an object. */
  int member(JsonBytes copy, String name) {
    Map<String, Integer> all = members;
    if (all == null) {
      all = document.members(document.root());
      members = all;
    }
    return all.get(name) instanceof Integer value ? in(copy, value) : JsonBytes.NONE;
  }

  private int in(JsonBytes copy, int position) {
    return position - document.root() + copy.root();
  }

  private int[] elements() {
    int[] all = elements;
    if (all == null) {
      all = document.elements(document.root());
      elements = all;
    }
    return all;
  }
}
