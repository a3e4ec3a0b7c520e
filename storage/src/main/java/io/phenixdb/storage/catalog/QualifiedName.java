package io.phenixdb.storage.catalog;

/**
 * The name of a catalog object: its schema and its own name, both as stored (folded unless quoted).
 */
public record QualifiedName(String schema, String name) implements Comparable<QualifiedName> {
  @Override
  public int compareTo(QualifiedName other) {
    int bySchema = schema.compareTo(other.schema);
    return bySchema != 0 ? bySchema : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return schema + "." + name;
  }

  /** The inclusive lower bound of the names in a schema. */
  static QualifiedName firstIn(String schema) {
    return new QualifiedName(schema, "");
  }

  /** The exclusive upper bound of the names in a schema. */
  static QualifiedName firstAfter(String schema) {
    return firstIn(schema + '\0');
  }
}
