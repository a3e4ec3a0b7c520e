package io.phenixdb.storage.catalog;

import org.jspecify.annotations.Nullable;

/**
 * Something that a stored text uses.
 *
 * @param objectId the id of a catalog object, 0 for a built-in name, or -1 for a collation
 * @param name a column or field of the object, or empty for the object itself
 */
public record Reference(long objectId, String name) implements Comparable<Reference> {
  /** A relation, graph, sequence, type or function. */
  public static Reference to(long objectId) {
    return new Reference(objectId, "");
  }

  /** The same by its definition, or a collation; null for anything else. */
  public static @Nullable Reference of(@Nullable Object object) {
    return switch (object) {
      case SchemaMember member -> to(member.id());
      case Collation collation -> toCollation(collation.name());
      case null, default -> null;
    };
  }

  /** A user-defined collation. */
  public static Reference toCollation(QualifiedName name) {
    return new Reference(-1, name.toString());
  }

  /** A system table or built-in type, which no later object of its name may hide. */
  public static Reference toBuiltIn(String name) {
    return new Reference(0, name);
  }

  /** The primary key of a table, by which a query groups. */
  public static Reference toPrimaryKey(long tableId) {
    return new Reference(tableId, "$primary_key");
  }

  @Override
  public int compareTo(Reference other) {
    return objectId == other.objectId
        ? name.compareTo(other.name)
        : Long.compare(objectId, other.objectId);
  }
}
