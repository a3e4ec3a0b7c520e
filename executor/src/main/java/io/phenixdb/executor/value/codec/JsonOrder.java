package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The order of JSON values, which is that of PostgreSQL's {@code jsonb}: null, strings, numbers,
 * booleans, arrays, objects. Containers compare by their size and then item by item. An empty array
 * at the top comes before everything else. Used for one comparison.
 */
public final class JsonOrder {
  private final byte[] left;
  private final byte[] right;

  private JsonOrder(byte[] left, byte[] right) {
    this.left = left;
    this.right = right;
  }

  /** Compares two values of the type JSON or JSONB. */
  public static int compare(BytesColumn left, int i, BytesColumn right, int j) {
    return left.type().equals(DataType.JSONB) && right.type().equals(DataType.JSONB)
        ? new JsonOrder(left.bytes(), right.bytes())
            .values(left.start(i), left.start(i + 1), right.start(j), right.start(j + 1))
        : compare(left.string(i), right.string(j));
  }

  /** Compares two valid JSON texts, however they are spelled. */
  static int compare(String left, String right) {
    byte[] first = canonical(left);
    byte[] second = canonical(right);
    return new JsonOrder(first, second).values(0, first.length, 0, second.length);
  }

  private static byte[] canonical(String json) {
    byte[] text = json.getBytes(StandardCharsets.UTF_8);
    return JsonbParser.parse(text, 0, text.length);
  }

  /** Compares two strings by their code points. */
  public static int compareStrings(String left, String right) {
    return Arrays.compareUnsigned(
        left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
  }

  /** Compares two JSON numbers by their values. */
  public static int compareNumbers(String left, String right) {
    try {
      return new BigDecimal(left).compareTo(new BigDecimal(right));
    } catch (NumberFormatException e) { // an exponent overflows
      return left.compareTo(right);
    }
  }

  /**
   * Walks two canonical texts side by side. Their punctuation is the same for as long as containers
   * have equal sizes.
   */
  private int values(int leftStart, int leftEnd, int rightStart, int rightEnd) {
    int order = Boolean.compare(isEmptyArray(right, rightStart), isEmptyArray(left, leftStart));
    for (int i = leftStart, j = rightStart; order == 0 && i < leftEnd && j < rightEnd; ) {
      int iEnd = endOfToken(left, i, leftEnd);
      int jEnd = endOfToken(right, j, rightEnd);
      order = Integer.compare(kind(left[i]), kind(right[j]));
      if (order == 0 && (left[i] == '[' || left[i] == '{')) {
        order = Integer.compare(size(left, i, leftEnd), size(right, j, rightEnd));
      } else if (order == 0 && !Arrays.equals(left, i, iEnd, right, j, jEnd)) {
        order = scalars(text(left, i, iEnd), text(right, j, jEnd));
      }
      i = iEnd;
      j = jEnd;
    }
    return order;
  }

  private static boolean isEmptyArray(byte[] json, int at) {
    return json[at] == '[' && json[at + 1] == ']';
  }

  private static int kind(byte first) {
    return switch (first) {
      case 'n' -> 0;
      case '"' -> 1;
      case 't', 'f' -> 3;
      case '[' -> 4;
      case '{' -> 5;
      default -> 2;
    };
  }

  private static String text(byte[] json, int start, int end) {
    return new String(json, start, end - start, StandardCharsets.UTF_8);
  }

  private static int scalars(String first, String second) {
    return switch (first.charAt(0)) {
      case '"' -> compareStrings(new JsonText(first).string(0), new JsonText(second).string(0));
      case 't', 'f' -> Character.compare(first.charAt(0), second.charAt(0));
      default -> compareNumbers(first, second);
    };
  }

  /** The end of a scalar, or of one character of punctuation. */
  private static int endOfToken(byte[] json, int start, int end) {
    int at = start + 1;
    if (json[start] == '"') {
      while (json[at] != '"') {
        at += json[at] == '\\' ? 2 : 1;
      }
      return at + 1;
    }
    if (!isPunctuation(json[start])) {
      while (at < end && !isPunctuation(json[at])) {
        at++;
      }
    }
    return at;
  }

  private static boolean isPunctuation(byte character) {
    return switch (character) {
      case '[', ']', '{', '}', ',', ':', ' ' -> true;
      default -> false;
    };
  }

  /** The number of elements or members of a container. */
  private static int size(byte[] json, int start, int end) {
    int size = json[start + 1] == ']' || json[start + 1] == '}' ? 0 : 1;
    for (int at = start + 1, depth = 1; depth > 0 && at < end; at++) {
      switch (json[at]) {
        case '"' -> at = endOfToken(json, at, end) - 1;
        case '[', '{' -> depth++;
        case ']', '}' -> depth--;
        case ',' -> size += depth == 1 ? 1 : 0;
        default -> {}
      }
    }
    return size;
  }
}
