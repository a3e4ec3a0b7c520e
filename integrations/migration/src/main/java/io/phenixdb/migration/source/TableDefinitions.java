package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the definitions that belong to a table, for sources whose SQL is not the target's. */
public record TableDefinitions(Table table) {
  /** The remark for objects whose text the target accepts but may evaluate differently. */
  public static final String UNTRANSLATED =
      "its functions and operators follow the rules of PhenixDB";

  private Definition of(String kind, String name, String sql) {
    return Definition.ofTable(kind, table.source(), name, sql);
  }

  private Definition alter(String kind, String name, String action) {
    return of(kind, name, "ALTER TABLE " + table.target().sql() + " " + action);
  }

  private static String quoted(String sourceName) {
    return SqlText.identifier(ForeignSql.targetName(sourceName));
  }

  /** The target's names of some columns, quoted and separated by commas. */
  public static String columns(List<String> sourceNames) {
    return SqlText.join(sourceNames, TableDefinitions::quoted, ", ");
  }

  /** A name that is unique in the schema, for one that is unique only in its table. */
  public String qualified(String name) {
    String own = ForeignSql.targetName(name);
    String prefix = table.target().name() + "_";
    return SqlText.identifier(own.startsWith(prefix) ? own : prefix + own);
  }

  public Definition columnDefault(String column, String expression) {
    return alter(
        "default", column, "ALTER COLUMN " + quoted(column) + " SET DEFAULT " + expression);
  }

  public Definition check(String name, String condition) {
    return alter("check", name, "ADD CONSTRAINT " + qualified(name) + " CHECK (" + condition + ")");
  }

  /** An index, where {@code keys} is everything after the table's name. */
  public Definition index(String name, boolean unique, String keys) {
    return of(
        "index",
        name,
        "CREATE %sINDEX %s ON %s %s"
            .formatted(unique ? "UNIQUE " : "", qualified(name), table.target().sql(), keys));
  }

  /**
   * A foreign key.
   *
   * @param parts for each column: its name, the name of the referenced column (NULL for the primary
   *     key), the rule for updates and the rule for deletes
   */
  public Definition foreignKey(String name, TableName parent, List<Row> parts) {
    return foreignKey(name, parent, parts, false);
  }

  /** A foreign key that may be checked only at the commit. */
  public Definition foreignKey(String name, TableName parent, List<Row> parts, boolean deferred) {
    Row first = parts.getFirst();
    String referenced = columns(parts.stream().map(part -> part.text(1)).toList());
    // Validating as an action of its own only reads the rows. A plain ADD rewrites them.
    return alter(
        "foreign key",
        name,
        "ADD CONSTRAINT %s FOREIGN KEY (%s) REFERENCES %s %s ON UPDATE %s ON DELETE %s NOT VALID, VALIDATE CONSTRAINT %1$s"
            .formatted(
                quoted(name),
                columns(parts.stream().map(part -> part.text(0)).toList()),
                parent.sql(),
                first.get(1) == null ? "" : "(" + referenced + ")",
                first.text(2),
                first.text(3) + (deferred ? " DEFERRABLE INITIALLY DEFERRED" : "")));
  }

  /** A trigger, with its function, that assigns columns of the new row. */
  public List<Definition> rowTrigger(String name, String events, String body) {
    String function = SqlText.identifier(table.target().schema()) + "." + qualified(name);
    return List.of(
        of(
            "function",
            name,
            "CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql AS %s"
                .formatted(function, SqlText.literal("BEGIN " + body + " RETURN NEW; END"))),
        of(
            "trigger",
            name,
            "CREATE TRIGGER %s BEFORE %s ON %s FOR EACH ROW EXECUTE FUNCTION %s()"
                .formatted(quoted(name), events, table.target().sql(), function)));
  }

  /** Groups rows by their first column, which the groups omit, and keeps their order. */
  public static Map<String, List<Row>> grouped(List<Row> rows) {
    Map<String, List<Row>> groups = new LinkedHashMap<>();
    rows.forEach(
        row -> groups.computeIfAbsent(row.text(0), _ -> new ArrayList<>()).add(row.from(1)));
    return groups;
  }
}
