package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Schema;

/** The collation of the target that stands for a source's comparisons without case. */
public final class IgnoredCase {
  /** SQLite's name, so that its indexes, checks and views need no translation. */
  public static final String NAME = "nocase";

  private static final Definition COLLATION =
      Definition.of(
              "collation",
              NAME,
              "CREATE COLLATION "
                  + NAME
                  + " (provider = icu, locale = 'und-u-ks-level2', deterministic = false)")
          .withRemark(
              "it ignores the case of all letters, but not accents or trailing blanks; LIKE needs COLLATE \"C\" on its columns");

  private IgnoredCase() {}

  /** Adds the collation to a schema that lacks it. */
  public static void addTo(Schema schema) {
    if (!schema.definitions().contains(COLLATION)) {
      schema.definitions().add(COLLATION);
    }
  }

  /** A column of a schema with the collation, if its type is a string. */
  public static Column apply(Column column, Schema schema) {
    Column.Type type = column.type();
    if (!type.sql().matches("text|(var)?char(\\(\\d+\\))?")) {
      return column;
    }
    addTo(schema);
    return column.withType(new Column.Type(type.sql() + " COLLATE " + NAME, type.kind(), true));
  }
}
