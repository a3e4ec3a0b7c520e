package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An SQL text in the catalog.
 *
 * @param ownerId the id of its table, view, domain or function
 * @param partId the id of its column, partition, trigger or graph; else 0
 * @param part the name of its column, constraint, policy, trigger or graph; else empty
 */
public record StoredText(Kind kind, long ownerId, long partId, String part, String sql) {
  /** What a text defines. */
  public enum Kind {
    VIEW("view %2$s"),
    MATERIALIZED_VIEW("materialized view %2$s"),
    CONTINUOUS_AGGREGATE("materialized view %2$s"),
    DEFAULT("the default of column %s of table %s"),
    GENERATED("the generated column %s of table %s"),
    /** An expression or predicate of indexes, which a hidden column stores. */
    INDEX("an index over an expression of table %2$s"),
    CHECK("constraint %s of table %s"),
    PARTITION_KEY("the partition key of table %2$s"),
    PARTITION_BOUND("a partition of table %2$s"),
    POLICY("policy %s of table %s"),
    TIER_POLICY("tier policy %s of table %s"),
    TRIGGER("trigger %s of table %s"),
    PROPERTY("property graph %s"),
    DOMAIN_DEFAULT("domain %2$s"),
    DOMAIN_CHECK("constraint %s of domain %s"),
    /** The type of a parameter or result. */
    SIGNATURE("function %2$s"),
    PARAMETER_DEFAULT("function %2$s"),
    /** A query after RETURN or BEGIN ATOMIC. Other bodies resolve their names when they run. */
    BODY("function %2$s");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    /** Whether it is the query of a view of any kind. */
    public boolean isView() {
      return this == VIEW || this == MATERIALIZED_VIEW || this == CONTINUOUS_AGGREGATE;
    }

    /** Whether the database stores what the text computes, and relies on that to stay right. */
    public boolean isMaterialized() {
      return this == GENERATED
          || this == INDEX
          || this == PARTITION_KEY
          || this == CONTINUOUS_AGGREGATE;
    }
  }

  /** Its table, view, domain or function. */
  public SchemaMember owner(Catalog catalog) {
    return Objects.requireNonNull(SchemaMember.of(catalog, ownerId));
  }

  /** What messages call the definition. */
  public String title(Catalog catalog) {
    return kind.title.formatted(part, owner(catalog).name());
  }

  /** The same definition with another text. */
  public StoredText with(String otherSql) {
    return new StoredText(kind, ownerId, partId, part, otherSql);
  }

  /** The type that its value is assigned to; null if there is none. */
  public @Nullable DataType target(Catalog catalog) {
    return switch (owner(catalog)) {
      case TableDefinition table when kind == Kind.DEFAULT || kind == Kind.GENERATED ->
          table.columns().get(table.columnOrdinal(part)).type();
      case TypeDefinition domain when kind == Kind.DOMAIN_DEFAULT -> domain.type();
      default -> null;
    };
  }
}
