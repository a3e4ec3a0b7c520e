package io.phenixdb.migration.model;

/** The name of a table with its schema, both unquoted. The schema may be empty. */
public record TableName(String schema, String name) {

  /** A table in the target's default schema. */
  public static TableName inDefaultSchema(String name) {
    return new TableName("public", name);
  }

  /** The name with standard quotes. */
  public String sql() {
    return (schema.isEmpty() ? "" : SqlText.identifier(schema) + ".") + SqlText.identifier(name);
  }

  @Override
  public String toString() {
    return schema.isEmpty() || schema.equals("public") ? name : schema + "." + name;
  }
}
