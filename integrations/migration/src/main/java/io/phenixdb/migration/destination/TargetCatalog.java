package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the definitions of a PhenixDB database. */
public record TargetCatalog(SqlConnection session) {
  private static final String RELATIONS =
      " JOIN pg_namespace n ON n.oid = c.relnamespace WHERE nspname NOT IN ('pg_catalog', 'information_schema', 'sys', 'phenix_migration')";

  /** The kinds of definitions. Each query returns a schema, a relation, a name and a definition. */
  public enum Kind {
    COLUMN(
        "SELECT nspname, relname, attname, format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END FROM pg_attribute JOIN pg_class c ON c.oid = attrelid"
            + RELATIONS
            + " AND relkind IN ('r', 'p') AND attnum > 0 AND NOT attisdropped"),
    DEFAULT(
        "SELECT nspname, relname, attname, pg_get_expr(adbin, adrelid) FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum JOIN pg_class c ON c.oid = adrelid"
            + RELATIONS),
    CONSTRAINT(
        "SELECT nspname, relname, conname, pg_get_constraintdef(k.oid) FROM pg_constraint k JOIN pg_class c ON c.oid = conrelid"
            + RELATIONS
            + " AND contype IN ('p', 'c', 'f', 'x')"),
    UNIQUE_INDEX(indexes("LIKE")),
    INDEX(indexes("NOT LIKE")),
    TRIGGER(
        "SELECT nspname, relname, tgname, pg_get_triggerdef(t.oid) FROM pg_trigger t JOIN pg_class c ON c.oid = tgrelid"
            + RELATIONS
            + " AND NOT tgisinternal AND tgenabled <> 'D' AND tgname NOT LIKE 'phenix_migration_%'"),
    ROW_SECURITY(
        "SELECT nspname, relname, mode, mode FROM (VALUES ('enable'), ('force')) AS m (mode) CROSS JOIN pg_class c"
            + RELATIONS
            + " AND CASE mode WHEN 'enable' THEN relrowsecurity ELSE relforcerowsecurity END"),
    POLICY(
        "SELECT schemaname, tablename, policyname, concat_ws(' ', permissive, cmd, CAST(roles AS text), qual, 'WITH CHECK ' || with_check) FROM pg_policies"),
    VIEW(
        "SELECT nspname, relname, '', pg_get_viewdef(c.oid) FROM pg_class c"
            + RELATIONS
            + " AND relkind IN ('v', 'm')");

    private final String query;

    Kind(String query) {
      this.query = query;
    }

    private static String indexes(String comparison) {
      return "SELECT schemaname, tablename, indexname, substr(indexdef, strpos(indexdef, ' USING ') + 1) FROM pg_indexes WHERE indexdef "
          + comparison
          + " 'CREATE UNIQUE%'";
    }
  }

  /** One definition. */
  public record Item(Kind kind, TableName relation, String name, String definition) {
    /** The name for messages and for {@code --exclude}. */
    public String fullName() {
      return name.isEmpty() ? relation.toString() : relation + "." + name;
    }

    /** What must be equal in two databases. Only the names of columns matter to queries. */
    public Item meaning() {
      return kind == Kind.COLUMN || kind == Kind.DEFAULT
          ? this
          : new Item(kind, relation, "", definition);
    }

    @Override
    public String toString() {
      return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + fullName();
    }
  }

  public List<Item> items() throws SQLException {
    List<Item> items = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      items.addAll(items(kind));
    }
    return items;
  }

  private List<Item> items(Kind kind) throws SQLException {
    return session.rows(kind.query).stream()
        .map(row ->
            new Item(kind, new TableName(row.text(0), row.text(1)), row.text(2), row.text(3)))
        .toList();
  }

  /** The names of the columns of each table. */
  public Map<TableName, Set<String>> columns() throws SQLException {
    return items(Kind.COLUMN).stream()
        .collect(
            Collectors.groupingBy(
                Item::relation, Collectors.mapping(Item::name, Collectors.toSet())));
  }

  /** The tables that were created after the migration began. */
  public List<TableName> tablesSinceMigration() throws SQLException {
    return session
        .rows(
            "SELECT nspname, relname FROM pg_class c"
                + RELATIONS
                + " AND relkind IN ('r', 'p') AND NOT relispartition AND relpersistence <> 't' AND c.oid > CAST(to_regclass('phenix_migration.state') AS oid) ORDER BY 1, 2")
        .stream()
        .map(row -> new TableName(row.text(0), row.text(1)))
        .toList();
  }
}
