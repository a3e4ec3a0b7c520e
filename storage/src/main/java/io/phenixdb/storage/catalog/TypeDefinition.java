package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A type that users have defined: an enumeration, a composite type, or a domain, which is another
 * type with a default and conditions of its own. Immutable.
 *
 * @param id unique among all catalog objects, never used again
 * @param type the enumeration or composite type itself, or what a domain is based on
 * @param nullable false for a domain that refuses NULL
 * @param defaultSql canonical SQL text of a domain's default, or null
 * @param checks of a domain; their conditions name its value {@value #VALUE}
 * @param baseId id of the domain that a domain or its elements are based on, or 0
 */
public record TypeDefinition(
    long id,
    QualifiedName name,
    DataType type,
    boolean nullable,
    @Nullable String defaultSql,
    List<CheckDefinition> checks,
    @Nullable String comment,
    long baseId)
    implements SchemaMember {

  /** What the conditions of a domain call its value. */
  public static final String VALUE = "value";

  public TypeDefinition {
    checks = List.copyOf(checks);
  }

  /** An enumeration. */
  public static TypeDefinition of(QualifiedName name, EnumType enumeration) {
    return new TypeDefinition(
        enumeration.id(), name, DataType.of(enumeration), true, null, List.of(), null, 0);
  }

  /** A composite type. */
  public static TypeDefinition of(QualifiedName name, RowType row) {
    return new TypeDefinition(row.id(), name, DataType.of(row), true, null, List.of(), null, 0);
  }

  /** A domain with another default and other constraints. */
  public TypeDefinition with(
      boolean isNullable, @Nullable String otherDefault, List<CheckDefinition> otherChecks) {
    return new TypeDefinition(
        id, name, type, isNullable, otherDefault, otherChecks, comment, baseId);
  }

  /** A domain under another name. */
  public TypeDefinition named(QualifiedName other) {
    return new TypeDefinition(id, other, type, nullable, defaultSql, checks, comment, baseId);
  }

  /**
   * For the type of something that refers to this domain: 0 if it is of it, 1 for an array of it,
   * and so on.
   */
  public int dimensionsAbove(DataType user) {
    return user.dimensions() - type.dimensions();
  }

  /** Whether its definition names another type that users have defined. */
  public boolean uses(long typeId) {
    return id != typeId && (baseId == typeId || type.uses(typeId));
  }

  /** The same with another comment, or none. */
  public TypeDefinition withComment(@Nullable String other) {
    return new TypeDefinition(id, name, type, nullable, defaultSql, checks, other, baseId);
  }

  /** Whether it is a domain. */
  public boolean isDomain() {
    return type.definedId() != id;
  }

  /** The definition with another state of an enumeration or composite type that it uses. */
  public TypeDefinition with(DataType current) {
    return !type.uses(current.definedId())
        ? this
        : new TypeDefinition(
            id, name, type.with(current), nullable, defaultSql, checks, comment, baseId);
  }

  /** What its owner and its privileges are kept under. */
  public SecuredObject secured() {
    return SecuredObject.of(SecuredObject.Kind.TYPE, id);
  }
}
