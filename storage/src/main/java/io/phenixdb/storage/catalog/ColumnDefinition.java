package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table.
 *
 * @param id stable within the table; segments refer to columns by it, so that a dropped or added
 *     column rewrites nothing
 * @param defaultSql canonical SQL text of the default expression, or null
 * @param sequenceId id of the sequence that feeds an identity column, or 0
 * @param comment from COMMENT ON, or null
 * @param generationSql canonical SQL text of the expression over the table's other columns that a
 *     generated column always holds, or null
 * @param domainId id of the domain that the column or its elements are of, or 0
 * @param initial what rows hold that are older than the column, as {@code
 *     column.codec.InitialValue} writes it; null for NULL
 * @param collation that of {@code type}, which earlier releases stored here alone; null for the
 *     default
 * @param declaredType PostgreSQL's name for the type of the column or its elements where {@code
 *     type} does not tell it; else null
 * @param declaresPrecision whether a time or timestamp was declared with its default of six
 *     fractional digits
 * @param tenant whether its table declares it as the {@linkplain Catalog#tenantColumn tenant
 *     column}
 */
public record ColumnDefinition(
    int id,
    String name,
    DataType type,
    boolean nullable,
    @Nullable String defaultSql,
    IdentityKind identity,
    long sequenceId,
    @Nullable String comment,
    @Nullable String generationSql,
    long domainId,
    @Nullable String initial,
    @Nullable Collation collation,
    @Nullable String declaredType,
    @NotSent boolean declaresPrecision,
    @NotSent boolean tenant) {

  /** The {@link #declaredType} of VARCHAR without a length, which is otherwise shown as text. */
  public static final String VARCHAR = "varchar";

  /** The {@link #declaredType} of OID, which is stored as BIGINT. */
  public static final String OID = "oid";

  /** What the names of columns that keep an expression for indexes begin with. */
  public static final String INDEX_EXPRESSION = "$expression_";

  /** What the names of columns that keep the condition of partial indexes begin with. */
  public static final String INDEX_CONDITION = "$condition_";

  /** What the names of columns that keep sort keys for foreign keys begin with. */
  public static final String REFERENCE_KEY = "$reference_";

  /** What the names of columns that keep the terms of an inverted index begin with. */
  public static final String INDEX_TERMS = "$terms_";

  public ColumnDefinition {
    collation = collation == null ? Collation.of(type) : collation;
    type = Collation.apply(collation, type);
  }

  /** A column without a default, an identity or a comment. */
  public ColumnDefinition(int id, String name, DataType type, boolean nullable) {
    this(id, name, type, nullable, null, IdentityKind.NONE, 0, null);
  }

  /** A column that is not generated. */
  public ColumnDefinition(
      int id,
      String name,
      DataType type,
      boolean nullable,
      @Nullable String defaultSql,
      IdentityKind identity,
      long sequenceId,
      @Nullable String comment) {
    this(
        id,
        name,
        type,
        nullable,
        defaultSql,
        identity,
        sequenceId,
        comment,
        null,
        0,
        null,
        null,
        null,
        false,
        false);
  }

  /** The column with another spelling of its type. */
  public ColumnDefinition declaredAs(@Nullable String typeName, boolean precision) {
    return changed(copy -> {
      copy.declaredType = typeName;
      copy.declaresPrecision = precision;
    });
  }

  /** The column as the declared tenant column of its table, or not. */
  public ColumnDefinition asTenant(boolean other) {
    return changed(copy -> copy.tenant = other);
  }

  /** The column with or without NOT NULL. */
  public ColumnDefinition withNullable(boolean other) {
    return changed(copy -> copy.nullable = other);
  }

  /** The column by another name. */
  public ColumnDefinition withName(String other) {
    return changed(copy -> copy.name = other);
  }

  /** The column under another id: one with values of its own. */
  public ColumnDefinition withId(int other) {
    return changed(copy -> copy.id = other).withInitial(null);
  }

  /** The column with another default, or none. */
  public ColumnDefinition withDefault(@Nullable String sql) {
    return changed(copy -> copy.defaultSql = sql);
  }

  /** The column as an identity over a sequence. */
  public ColumnDefinition withIdentity(IdentityKind kind, long sequence) {
    return changed(copy -> {
      copy.identity = kind;
      copy.sequenceId = sequence;
    });
  }

  /** The column with another comment, or none. */
  public ColumnDefinition withComment(@Nullable String other) {
    return changed(copy -> copy.comment = other);
  }

  /** The column with another value in rows that are older. */
  public ColumnDefinition withInitial(@Nullable String value) {
    return changed(copy -> copy.initial = value);
  }

  /** The column with another text of what it is generated from, or none. */
  public ColumnDefinition generatedAs(@Nullable String sql) {
    return changed(copy -> copy.generationSql = sql);
  }

  /** The column as one of a domain, or of none for 0. */
  public ColumnDefinition withDomain(long other) {
    return changed(copy -> copy.domainId = other);
  }

  /** Whether it, its elements or any of its fields are of a domain. */
  public boolean hasDomain() {
    return domainId != 0 || type.fieldDomains().findAny().isPresent();
  }

  /** Whether its type names a type that users have defined. */
  public boolean uses(long typeId) {
    return domainId == typeId || type.uses(typeId);
  }

  /** The column with another type in which its values are the same. */
  public ColumnDefinition withType(DataType other) {
    return changed(copy -> copy.type = other);
  }

  /** The column with another collation, or with the default one. */
  public ColumnDefinition withCollation(@Nullable Collation other) {
    return changed(copy -> {
      copy.type = Collation.apply(other, type);
      copy.collation = other;
    });
  }

  /**
   * Whether users do not see it: it keeps an expression, or the condition of a partial index, for
   * indexes. Names that users give do not begin with $.
   */
  public boolean isHidden() {
    return name.startsWith("$");
  }

  /**
   * Whether it keeps the condition of partial indexes: TRUE for the rows in them, NULL for others,
   * which a unique key thereby leaves alone.
   */
  public boolean isIndexCondition() {
    return name.startsWith(INDEX_CONDITION);
  }

  /** Whether it keeps an array of terms, each of which is a key of an inverted index. */
  public boolean isIndexTerms() {
    return name.startsWith(INDEX_TERMS);
  }

  /** What users know it by: its name, or the expression that a hidden column keeps. */
  public String title() {
    if (name.equals(SystemVersioning.START) || name.equals(SystemVersioning.END)) {
      return name.substring(1);
    }
    return isHidden() && generationSql != null ? generationSql : name;
  }

  /** Whether its values follow from those of other columns. */
  public boolean isGenerated() {
    return generationSql != null;
  }

  /** The components that a copy may change. */
  private final class Copy {
    int id = ColumnDefinition.this.id;
    String name = ColumnDefinition.this.name;
    boolean nullable = ColumnDefinition.this.nullable;
    @Nullable String defaultSql = ColumnDefinition.this.defaultSql;
    IdentityKind identity = ColumnDefinition.this.identity;
    long sequenceId = ColumnDefinition.this.sequenceId;
    DataType type = ColumnDefinition.this.type;
    @Nullable String comment = ColumnDefinition.this.comment;
    @Nullable String generationSql = ColumnDefinition.this.generationSql;
    long domainId = ColumnDefinition.this.domainId;
    @Nullable String initial = ColumnDefinition.this.initial;
    @Nullable Collation collation = ColumnDefinition.this.collation;
    @Nullable String declaredType = ColumnDefinition.this.declaredType;
    boolean declaresPrecision = ColumnDefinition.this.declaresPrecision;
    boolean tenant = ColumnDefinition.this.tenant;
  }

  private ColumnDefinition changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new ColumnDefinition(
        copy.id,
        copy.name,
        copy.type,
        copy.nullable,
        copy.defaultSql,
        copy.identity,
        copy.sequenceId,
        copy.comment,
        copy.generationSql,
        copy.domainId,
        copy.initial,
        copy.collation,
        copy.declaredType,
        copy.declaresPrecision,
        copy.tenant);
  }
}
