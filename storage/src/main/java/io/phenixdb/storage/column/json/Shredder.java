package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the frequent paths of a block of JSONB documents, and copies their values into columns.
 * Used once.
 *
 * <p>A path leads through objects to a value that is no object in any document, so no path is a
 * prefix of another. A block has no paths unless all of its documents are objects in canonical
 * text.
 */
public final class Shredder {
  /** The most paths of a block. */
  public static final int MAX_PATHS = 64;

  /** The most names in a path. */
  public static final int MAX_DEPTH = 4;

  /** The longest value, as JSON text. */
  static final int MAX_VALUE_BYTES = RowSizes.SHORT_VALUE_BYTES;

  /** A path is frequent if one of this many documents has it. */
  private static final int FREQUENCY = 8;

  // These bound the work for objects whose names are data.
  private static final int MAX_NAMES_OF_OBJECT = 128;
  private static final int MAX_NAMES = 1024;

  /** In the place of a position: the text is not canonical. */
  private static final int REJECTED = -1;

  private final byte[] json;
  private final Node root = new Node(List.of(), 0, 0);
  private final List<Node> nodes = new ArrayList<>();
  private int row;
  private int end;

  /**
   * The values of a path in all rows; see {@link PathColumn}.
   *
   * @param values BIGINT or VARCHAR
   */
  public record Shredded(List<String> path, ColumnVector values, LongColumn forms) {}

  /** A path that has occurred. Its last name is known by the place where it did so first. */
  private static final class Node {
    final List<String> path;
    final int nameStart;
    final int nameEnd;
    final List<Node> children = new ArrayList<>(0);
    final PathValues values = new PathValues();
    int lastRow = -1;
    boolean fits = true;

    /** The child at which the next search begins, because names come in the same order. */
    int next;

    Node(List<String> path, int nameStart, int nameEnd) {
      this.path = path;
      this.nameStart = nameStart;
      this.nameEnd = nameEnd;
    }
  }

  private Shredder(byte[] json) {
    this.json = json;
  }

  /** The frequent paths of some documents, the most frequent first. Linear in their bytes. */
  public static List<Shredded> shred(BytesColumn documents) {
    Shredder shredder = new Shredder(documents.bytes());
    int count = 0;
    for (int row = 0; row < documents.size(); row++) {
      if (!documents.isNull(row)) {
        count++;
        if (!shredder.read(row, documents.start(row), documents.start(row + 1))) {
          return List.of();
        }
      }
    }
    int least = Math.ceilDiv(count, FREQUENCY);
    return shredder.nodes.stream()
        .filter(node -> node.fits && node.values.count() >= least)
        .sorted(Comparator.comparingInt(node -> -node.values.count()))
        .flatMap(node -> Stream.ofNullable(node.values.shredded(node.path, documents)))
        .limit(MAX_PATHS)
        .toList();
  }

  private boolean read(int number, int start, int behind) {
    row = number;
    end = behind;
    return is(start, '{') && object(root, start) == end;
  }

  /** Reads the members of an object, and returns where it ends. */
  private int object(Node parent, int start) {
    if (is(start + 1, '}')) {
      return start + 2;
    }
    int at = member(parent, start + 1);
    while (is(at, ',') && is(at + 1, ' ')) {
      at = member(parent, at + 2);
    }
    return is(at, '}') ? at + 1 : REJECTED;
  }

  private int member(Node parent, int name) {
    int nameEnd = is(name, '"') ? endOfString(name) : REJECTED;
    if (!is(nameEnd, ':') || !is(nameEnd + 1, ' ')) {
      return REJECTED;
    }
    int value = nameEnd + 2;
    Node node = find(parent, name, nameEnd);
    if (node == null) {
      ByteWriter text = new ByteWriter(nameEnd - name);
      if (!Escapes.unquote(json, name, nameEnd, text)) {
        return REJECTED;
      }
      if (parent.children.size() == MAX_NAMES_OF_OBJECT
          || nodes.size() == MAX_NAMES
          || text.size() > MAX_VALUE_BYTES) {
        return endOfValue(value);
      }
      node = add(parent, text, name, nameEnd);
    }
    return node.lastRow == row ? REJECTED : value(node, value);
  }

  private int value(Node node, int start) {
    node.lastRow = row;
    boolean isObject = is(start, '{');
    int behind = isObject && node.path.size() < MAX_DEPTH ? object(node, start) : endOfValue(start);
    node.fits &= !isObject && behind - start <= MAX_VALUE_BYTES;
    if (node.fits) {
      node.values.add(row, start, behind);
    }
    return behind;
  }

  private @Nullable Node find(Node parent, int name, int nameEnd) {
    for (int left = parent.children.size(); left > 0; left--) {
      parent.next = parent.next < parent.children.size() ? parent.next : 0;
      Node child = parent.children.get(parent.next++);
      if (Arrays.equals(json, name, nameEnd, json, child.nameStart, child.nameEnd)) {
        return child;
      }
    }
    return null;
  }

  private Node add(Node parent, ByteWriter text, int name, int nameEnd) {
    List<String> path = new ArrayList<>(parent.path);
    path.add(new String(text.array(), 0, text.size(), StandardCharsets.UTF_8));
    Node node = new Node(List.copyOf(path), name, nameEnd);
    parent.children.add(node);
    nodes.add(node);
    return node;
  }

  private boolean is(int at, char character) {
    return at != REJECTED && at < end && json[at] == character;
  }

  private int endOfString(int start) {
    for (int at = start + 1; at < end; at++) {
      if (json[at] == '"') {
        return at + 1;
      } else if (json[at] == '\\') {
        at++;
      }
    }
    return REJECTED;
  }

  /** The position of the comma or brace behind the value of a member. */
  private int endOfValue(int start) {
    int depth = 0;
    int at = start;
    while (at != REJECTED && at < end) {
      byte next = json[at];
      if (depth == 0 && (next == ',' || next == '}')) {
        return at == start ? REJECTED : at;
      } else if (depth == 0 && next <= ' ') {
        return REJECTED;
      } else if (next == '{' || next == '[') {
        depth++;
      } else if (next == '}' || next == ']') {
        depth--;
      }
      at = next == '"' ? endOfString(at) : at + 1;
    }
    return REJECTED;
  }
}
