package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeCollation;
import org.jspecify.annotations.Nullable;

/**
 * An order of texts.
 *
 * @param locale an ICU locale; empty for the order of code points
 * @param deterministic whether texts are equal only if their bytes are
 */
public record Collation(QualifiedName name, String locale, boolean deterministic) {
  /** Whether its order differs from that of code points. */
  public boolean isLinguistic() {
    return !locale.isEmpty();
  }

  /** The collation of a type's values or of their elements; null for the default. */
  public static @Nullable Collation of(DataType type) {
    return type.anyCollation() instanceof TypeCollation own
        ? new Collation(
            new QualifiedName(own.schema(), own.name()), own.locale(), own.deterministic())
        : null;
  }

  /** A type with a collation, or with the default one for null. */
  public static DataType apply(@Nullable Collation collation, DataType type) {
    return type.withCollation(
        collation == null
            ? null
            : new TypeCollation(
                collation.name.schema(),
                collation.name.name(),
                collation.locale,
                collation.deterministic));
  }

  /** Whether a type, its elements or any of its fields have this collation. */
  public boolean isUsedBy(DataType type) {
    return type.parts().anyMatch(part -> equals(of(part)));
  }

  /** What its owner and its comment are kept under. */
  public SecuredObject secured() {
    return SecuredObject.collation(name.schema(), name.name());
  }
}
