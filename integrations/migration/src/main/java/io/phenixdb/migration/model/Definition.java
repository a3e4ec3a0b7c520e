package io.phenixdb.migration.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object of the source other than a table, with the statement that creates it in the target.
 *
 * @param kind such as {@code index} or {@code foreign key}
 * @param name for the user, such as {@code film.idx_title}
 * @param table the source table that it belongs to, or null
 * @param sql empty if the target has nothing like it
 * @param remark why it is left out, or how it differs in the target, or empty
 */
public record Definition(
    String kind, String name, @Nullable TableName table, String sql, String remark) {

  /** The kinds that tables can depend on. The others are created after the rows. */
  private static final Set<String> EARLY =
      Set.of("schema", "collation", "enum", "type", "domain", "sequence", "function");

  public static Definition of(String kind, String name, String sql) {
    return new Definition(kind, name, null, sql, "");
  }

  public static Definition ofTable(String kind, TableName table, String name, String sql) {
    return new Definition(kind, table + "." + name, table, sql, "");
  }

  public static Definition leftOut(String kind, String name, String reason) {
    return new Definition(kind, name, null, "", reason);
  }

  public Definition withRemark(String text) {
    return new Definition(kind, name, table, sql, text);
  }

  public boolean isEarly() {
    return EARLY.contains(kind);
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
