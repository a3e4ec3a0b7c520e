package io.phenixdb.executor.function.json;

import static io.phenixdb.executor.function.json.JsonBytes.NONE;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Whether a JSON value holds another, as PostgreSQL's {@code @>} defines it: an object holds the
 * members of another, an array each element of another in any order and number (or a single
 * scalar), scalars hold what equals them.
 */
final class JsonContainment {
  /** For more wanted members than this, one pass over an object replaces a search for each. */
  private static final int MAX_SEARCHES = 8;

  private JsonContainment() {}

  /** The prepared form of the value that must be contained. Immutable. */
  private sealed interface Wanted {
    boolean isIn(JsonBytes document, int value);

    default boolean isInElementOf(JsonBytes document, int array) {
      for (int at = document.first(array); at != NONE; at = document.next(at)) {
        if (isIn(document, at)) {
          return true;
        }
      }
      return false;
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Member(String name, byte[] utf8, Wanted value) {}

  private record Members(List<Member> members) implements Wanted {
    @Override
    public boolean isIn(JsonBytes document, int value) {
      if (document.kind(value) != '{') {
        return false;
      }
      Map<String, Integer> all = members.size() > MAX_SEARCHES ? document.members(value) : null;
      for (Member member : members) {
        int found =
            all == null
                ? document.member(value, member.utf8, 0, member.utf8.length)
                : all.getOrDefault(member.name, NONE);
        if (found == NONE || !member.value.isIn(document, found)) {
          return false;
        }
      }
      return true;
    }
  }

  private record Elements(List<Wanted> elements) implements Wanted {
    @Override
    public boolean isIn(JsonBytes document, int value) {
      boolean holds = document.kind(value) == '[';
      for (int i = 0; holds && i < elements.size(); i++) {
        holds = elements.get(i).isInElementOf(document, value);
      }
      return holds;
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Text(byte[] utf8) implements Wanted {
    @Override
    public boolean isIn(JsonBytes document, int value) {
      return document.isString(value, utf8, 0, utf8.length);
    }
  }

  /** A number, a truth value or null. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Word(String json, byte[] utf8) implements Wanted {
    @Override
    public boolean isIn(JsonBytes document, int value) {
      return isNumber(document.kind(value)) && isNumber(json.charAt(0))
          ? document.isWritten(value, utf8)
              || new BigDecimal(document.json(value)).compareTo(new BigDecimal(json)) == 0
          : document.kind(value) == json.charAt(0);
    }

    private static boolean isNumber(char first) {
      return first == '-' || (first >= '0' && first <= '9');
    }
  }

  /** Whether one argument holds another. */
  static RowFunction of(Arguments args, int outer, int inner) {
    return (row, out) -> {
      Wanted wanted = args.preparedBytes(inner, row, JsonContainment::wanted);
      JsonBytes document = JsonBytes.of(args, outer, row);
      boolean element =
          document.kind(document.root()) == '['
              && (wanted instanceof Text || wanted instanceof Word);
      boolean holds =
          element
              ? wanted.isInElementOf(document, document.root())
              : wanted.isIn(document, document.root());
      out.appendLong(holds ? 1 : 0);
    };
  }

  private static Wanted wanted(byte[] json) {
    JsonBytes document = new JsonBytes(json, 0, json.length, false);
    return wanted(document, document.root());
  }

  private static Wanted wanted(JsonBytes document, int value) {
    switch (document.kind(value)) {
      case '{' -> {
        List<Member> members = new ArrayList<>();
        for (Map.Entry<String, Integer> member : document.members(value).entrySet()) {
          String name = member.getKey();
          members.add(new Member(name, utf8(name), wanted(document, member.getValue())));
        }
        return new Members(members);
      }
      case '[' -> {
        List<Wanted> elements = new ArrayList<>();
        for (int at = document.first(value); at != NONE; at = document.next(at)) {
          elements.add(wanted(document, at));
        }
        return new Elements(elements);
      }
      case '"' -> {
        return new Text(utf8(document.string(value)));
      }
      default -> {
        String json = document.json(value);
        return new Word(json, utf8(json));
      }
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
