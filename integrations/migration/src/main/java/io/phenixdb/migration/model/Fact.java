package io.phenixdb.migration.model;

/**
 * Something that is true of the source's schema, and that a migration watches for changes.
 *
 * @param owner the table or other object that must be copied again if the fact changes
 * @param name by which {@code --exclude} ignores the fact
 * @param description for messages, such as {@code policy salary.own}
 * @param detail what is compared; for a definition, its statement
 */
public record Fact(Kind kind, String owner, String name, String description, String detail) {
  /** What a change of a fact means. The state of a migration stores these names. */
  public enum Kind {
    /** The object is defined differently. */
    DEFINITION,
    /** Another object has taken the name. */
    IDENTITY,
    /** A column was altered. Together with new {@link #STORAGE}, its values may have changed. */
    COLUMN_VERSION,
    /** The rows were moved to new files, which by itself is harmless. */
    STORAGE,
    /** Neither rows nor answers change, or the object is left out anyway. */
    ADVISORY
  }

  public static Fact ofTable(Kind kind, TableName table, String description, String detail) {
    return new Fact(kind, table.toString(), table.toString(), description, detail);
  }

  /** Reads what {@link #line} has written. */
  public static Fact parse(String line) {
    Row row = Row.ofCopyLine(line);
    return new Fact(Kind.valueOf(row.text(0)), row.text(1), row.text(2), row.text(3), row.text(4));
  }

  public String line() {
    return new Row(new String[] {kind.name(), owner, name, description, detail}).copyLine();
  }
}
