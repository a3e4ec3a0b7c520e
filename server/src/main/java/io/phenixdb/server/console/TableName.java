package io.phenixdb.server.console;

import io.phenixdb.parser.tree.Identifiers;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A table's name as the catalog has it.
 *
 * @param schema null for whatever schema
 */
public record TableName(@Nullable String schema, String table) {

  /** Reads a name as users write it, perhaps with a schema or a semicolon behind it. */
  public static TableName of(String text, @Nullable String currentSchema) {
    String name = text.strip().replaceFirst(";$", "");
    int dot = name.indexOf('.');
    return dot < 0
        ? new TableName(currentSchema, folded(name))
        : new TableName(folded(name.substring(0, dot)), folded(name.substring(dot + 1)));
  }

  private static String folded(String part) {
    return part.length() > 1 && part.startsWith("\"") && part.endsWith("\"")
        ? part.substring(1, part.length() - 1).replace("\"\"", "\"")
        : part.toLowerCase(Locale.ROOT);
  }

  /** The whole name in SQL. */
  public String toSql() {
    return schema == null
        ? Identifiers.quoted(table)
        : Identifiers.quoted(schema) + '.' + Identifiers.quoted(table);
  }
}
