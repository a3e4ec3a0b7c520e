package io.phenixdb.executor.value.codec;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The order of JSON values, which is that of PostgreSQL's {@code jsonb}: null, strings, numbers,
 * booleans, arrays, objects. Containers compare by their size and then item by item. An empty array
 * at the top comes before everything else. Used for one comparison.
 */
public final class JsonOrder {
  private final JsonText left;
  private final JsonText right;

  private JsonOrder(String left, String right) {
    this.left = new JsonText(left);
    this.right = new JsonText(right);
  }

  /** Compares two valid JSON texts, however they are spelled. */
  static int compare(String left, String right) {
    JsonOrder order = new JsonOrder(left, right);
    int i = order.left.skipBlanks(0);
    int j = order.right.skipBlanks(0);
    int empty = Boolean.compare(isEmptyArray(order.right, j), isEmptyArray(order.left, i));
    return empty != 0 ? empty : order.values(i, j);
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

  private static boolean isEmptyArray(JsonText json, int at) {
    return json.at(at) == '[' && json.at(json.skipBlanks(at + 1)) == ']';
  }

  private int values(int i, int j) {
    char first = left.at(i);
    int kinds = Integer.compare(kind(first), kind(right.at(j)));
    if (kinds != 0) {
      return kinds;
    }
    return switch (first) {
      case '"' -> compareStrings(left.string(i), right.string(j));
      case 'n', 't', 'f' -> Character.compare(first, right.at(j));
      case '[', '{' -> items(items(left, i), items(right, j));
      default ->
          compareNumbers(
              left.text().substring(i, left.skipValue(i)),
              right.text().substring(j, right.skipValue(j)));
    };
  }

  private static int kind(char first) {
    return switch (first) {
      case 'n' -> 0;
      case '"' -> 1;
      case 't', 'f' -> 3;
      case '[' -> 4;
      case '{' -> 5;
      default -> 2;
    };
  }

  private int items(List<Integer> lefts, List<Integer> rights) {
    int order = Integer.compare(lefts.size(), rights.size());
    for (int k = 0; order == 0 && k < lefts.size(); k++) {
      order = values(lefts.get(k), rights.get(k));
    }
    return order;
  }

  /** The positions of an array's elements, or of an object's names and values in JSONB's order. */
  private static List<Integer> items(JsonText json, int start) {
    List<Integer> positions = new ArrayList<>();
    int at = json.skipBlanks(start + 1);
    while (json.at(at) != ']' && json.at(at) != '}') {
      positions.add(at);
      at = json.skipBlanks(json.skipValue(at));
      if (json.at(at) == ',' || json.at(at) == ':') {
        at = json.skipBlanks(at + 1);
      }
    }
    if (json.at(start) == '[') {
      return positions;
    }
    Map<String, List<Integer>> members = new TreeMap<>(CanonicalJson.ORDER);
    for (int k = 0; k < positions.size(); k += 2) {
      members.put(json.string(positions.get(k)), positions.subList(k, k + 2));
    }
    return members.values().stream().flatMap(List::stream).toList();
  }
}
