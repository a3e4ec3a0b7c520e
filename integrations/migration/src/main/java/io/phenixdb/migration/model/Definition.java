package io.phenixdb.migration.model;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** The kinds without which the target accepts, finds or shows other rows than the source. */
  private static final Set<String> GUARDS =
      Set.of(
          "unique key",
          "exclusion constraint",
          "foreign key",
          "check",
          "row security",
          "comparison");

  private static final Pattern GUARDING_SQL =
      Pattern.compile("^CREATE (UNIQUE |POLICY .* AS RESTRICTIVE |COLLATION .*deterministic = f)");

  private static final Pattern CREATION =
      Pattern.compile(
          "CREATE (?:OR REPLACE )?(TABLE|MATERIALIZED VIEW|VIEW|TYPE|DOMAIN|SEQUENCE|COLLATION|FUNCTION|PROCEDURE) ((?:\"[^\"]*\"|[^\\s(\"])+)");

  /** An object of a schema, as SQL names it. */
  public record Created(String keyword, String name) {}

  /** What a statement creates, unless that is a part of a table. */
  public static Optional<Created> createdBy(String sql) {
    Matcher found = CREATION.matcher(sql);
    return found.lookingAt()
        ? Optional.of(new Created(found.group(1), found.group(2)))
        : Optional.empty();
  }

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

  /** Whether a migration may leave it out only if the user says so. */
  public boolean isEssential() {
    return GUARDS.contains(kind) || GUARDING_SQL.matcher(sql).find();
  }

  public boolean isEarly() {
    return EARLY.contains(kind);
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
