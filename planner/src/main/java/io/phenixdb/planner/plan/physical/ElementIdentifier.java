package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identifier of a vertex or an edge as a text: {@code person(1)}, {@code line(7,2)}, or {@code
 * (7,2)} where the table is left out.
 *
 * <p>A part that could be misread is in double quotes, with its own quotes doubled: a table that
 * has an opening parenthesis, a key column before the last that has a comma, and either if it
 * starts with a quote. Different elements therefore have different texts.
 *
 * @param table the alias of the element table; empty if it is left out
 * @param key the key columns as texts in the console's notation
 */
public record ElementIdentifier(String table, List<String> key) {
  public ElementIdentifier {
    key = List.copyOf(key);
  }

  /** The table in the identifiers of a vertex table: none in a graph with one vertex table. */
  public static String vertexTable(PropertyGraphDefinition graph, int position) {
    return graph.vertexTables().size() > 1 ? graph.vertexTables().get(position).alias() : "";
  }

  /**
   * The table in the identifiers of an edge table: none in a graph with one edge table, and none in
   * a graph with one vertex table, whose identifiers are plain keys.
   */
  public static String edgeTable(PropertyGraphDefinition graph, int position) {
    return graph.vertexTables().size() > 1 && graph.edgeTables().size() > 1
        ? graph.edgeTables().get(position).alias()
        : "";
  }

  /** Whether the identifier is the value of the only key column, in that column's type. */
  public static boolean isPlainKey(String table, int keyColumns) {
    return table.isEmpty() && keyColumns <= 1;
  }

  /** The identifier in a text, or null if the text is none of that table and number of columns. */
  public static @Nullable ElementIdentifier parse(String text, String table, int keyColumns) {
    String prefix = quoted(table, '(') + "(";
    if (!text.startsWith(prefix) || !text.endsWith(")")) {
      return null;
    }
    List<String> key = new ArrayList<>();
    String rest = text.substring(prefix.length(), text.length() - 1);
    while (key.size() < keyColumns - 1) {
      int comma = separator(rest);
      if (comma < 0) {
        return null;
      }
      key.add(unquoted(rest.substring(0, comma)));
      rest = rest.substring(comma + 1);
    }
    key.add(rest);
    return new ElementIdentifier(table, key);
  }

  /** The identifier as SQL shows it. */
  public String text() {
    StringBuilder text = new StringBuilder(quoted(table, '(')).append('(');
    for (String column : key.subList(0, key.size() - 1)) {
      text.append(quoted(column, ',')).append(',');
    }
    return text.append(key.getLast()).append(')').toString();
  }

  private static String quoted(String part, char separator) {
    return part.indexOf(separator) >= 0 || part.startsWith("\"")
        ? '"' + part.replace("\"", "\"\"") + '"'
        : part;
  }

  private static String unquoted(String part) {
    return part.length() > 1 && part.startsWith("\"") && part.endsWith("\"")
        ? part.substring(1, part.length() - 1).replace("\"\"", "\"")
        : part;
  }

  /** The position of the comma that ends the first column, or -1. */
  private static int separator(String columns) {
    if (!columns.startsWith("\"")) {
      return columns.indexOf(',');
    }
    boolean inQuotes = false;
    for (int i = 0; i < columns.length(); i++) {
      inQuotes ^= columns.charAt(i) == '"';
      if (!inQuotes && columns.charAt(i) == ',') {
        return i;
      }
    }
    return -1;
  }
}
