package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link Relation}. Immutable.
 *
 * @param number from 1, without the columns that users do not see
 * @param typeOid of a domain where the column is of one
 * @param lengthBytes of a value; negative for those that differ
 * @param dimensions 1 for an array, else 0
 * @param expression its default, or what a generated column holds, in SQL; or null
 * @param identity a for ALWAYS, d for BY DEFAULT, else empty
 * @param generated s for a generated column, else empty
 * @param collation the one that it declares, or null
 */
record Attribute(
    int number,
    String name,
    long typeOid,
    int modifier,
    int lengthBytes,
    int dimensions,
    boolean notNull,
    @Nullable String expression,
    String identity,
    String generated,
    @Nullable String comment,
    @Nullable Collation collation) {

  /** The modifier of INTERVAL YEAR TO MONTH. */
  private static final int YEAR_TO_MONTH = 0x6ffff;

  private static final Pattern NULLABLE =
      Pattern.compile("tg(old|new)table|rolvaliduntil|srsublsn|subslotname");
  private static final Pattern NOT_NULL =
      Pattern.compile(
          "pro(argtypes|src)|adbin|ind(key|collation|class|option)|data|stx(keys|kind)|ev_(qual|action)|tg(attr|args)"
              + "|description|dat(collate|ctype)|extversion|polroles|defaclacl|initprivs|provider|label"
              + "|part(attrs|class|collation)|sub(conninfo|synccommit|publications)");
  private static final Pattern TEXT_CAST =
      Pattern.compile("CAST\\((?:NULL|'(?:[^']++|'')*+') AS VARCHAR(?: ARRAY)?\\)");

  /** A column of a view or an index. */
  static Attribute plain(int number, String name, long typeOid, DataType type) {
    return plain(number, name, typeOid, type, false);
  }

  /** A column of a system table. In those of pg_catalog, most of a fixed length are NOT NULL. */
  static Attribute of(int number, SystemTable table, SystemTable.Column column) {
    boolean fixed =
        PostgresType.of(column.typeOid()) instanceof PostgresType type && type.lengthBytes() > 0;
    boolean notNull =
        table.base()
            && table.schema().equals(SystemTableDefinitions.PG_CATALOG)
            && (fixed
                ? !NULLABLE.matcher(column.name()).matches()
                : NOT_NULL.matcher(column.name()).matches());
    return plain(number, column.name(), column.typeOid(), column.type(), notNull);
  }

  private static Attribute plain(
      int number, String name, long typeOid, DataType type, boolean notNull) {
    return new Attribute(
        number,
        name,
        typeOid,
        PostgresType.modifier(type),
        length(type),
        type.component() == null ? 0 : 1,
        notNull,
        null,
        "",
        "",
        null,
        Collation.of(type));
  }

  /** A column of a view or composite type, which may have a domain. */
  static Attribute of(int number, String name, DataType type, long domainId, Catalog catalog) {
    return of(number, new ColumnDefinition(0, name, type, true).withDomain(domainId), catalog);
  }

  /** The columns of a table that users see. */
  static List<Attribute> of(List<ColumnDefinition> columns, Catalog catalog) {
    List<Attribute> attributes = new ArrayList<>();
    for (ColumnDefinition column : columns) {
      if (!column.isHidden()) {
        attributes.add(of(attributes.size() + 1, column, catalog));
      }
    }
    return attributes;
  }

  /** The OID of a type, which may be that of a domain or of an array of one. */
  static long typeOid(DataType type, long domainId, Catalog catalog) {
    if (!(catalog.type(domainId) instanceof TypeDefinition domain)) {
      return PostgresType.oid(type);
    }
    return domain.dimensionsAbove(type) == 0
        ? ObjectIds.of(domainId)
        : ObjectIds.arrayOf(ObjectIds.of(domainId));
  }

  private static Attribute of(int number, ColumnDefinition column, Catalog catalog) {
    boolean domain = column.domainId() != 0;
    return new Attribute(
        number,
        column.name(),
        column.declaredType() instanceof String name
                && PostgresType.named(name) instanceof PostgresType declared
            ? (column.type().component() == null ? declared.oid() : declared.arrayOid())
            : typeOid(column.type(), column.domainId(), catalog),
        domain
            ? PostgresType.NO_MODIFIER
            : column.type().kind() == TypeKind.INTERVAL_MONTH
                ? YEAR_TO_MONTH
                : column.declaresPrecision()
                    ? DataType.TIMESTAMP.precision()
                    : PostgresType.modifier(column.type()),
        length(column.type()),
        column.type().component() == null ? 0 : 1,
        !column.nullable(),
        column.isGenerated() ? column.generationSql() : defaultValue(column, catalog),
        identity(column.identity()),
        column.isGenerated() ? "s" : "",
        column.comment(),
        column.collation());
  }

  /** A default: PostgreSQL says of a text in quotes what it is. */
  static @Nullable String defaultValue(ColumnDefinition column, Catalog catalog) {
    if (column.identity() == IdentityKind.SERIAL
        && catalog.sequence(column.sequenceId()) instanceof SequenceDefinition sequence) {
      return "nextval(" + ObjectText.literal(ObjectText.name(sequence.name())) + ")";
    }
    String sql = column.defaultSql();
    DataType own = column.type();
    boolean varchar =
        ColumnDefinition.VARCHAR.equals(column.declaredType())
            || own.parts()
                .limit(own.dimensions() + 1)
                .anyMatch(part -> PostgresType.of(part) == PostgresType.VARCHAR);
    String type =
        varchar
            ? "\"varchar\"" + (own.component() == null ? "" : " ARRAY")
            : switch (own.kind()) {
              case ENUM,
                  JSON,
                  ARRAY,
                  UUID,
                  VARCHAR,
                  DATE,
                  TIME,
                  TIMESTAMP,
                  TIMESTAMP_TZ,
                  VARBINARY ->
                  own.toString();
              case CHAR -> "bpchar";
              case EXTENDED ->
                  own.isNumeric() || own.is(ExtendedKind.VARBIT)
                      ? ""
                      : Objects.requireNonNull(own.extension()).typeName();
              default -> "";
            };
    // A cast to character varying is stored as one to text.
    if (varchar && sql != null && TEXT_CAST.matcher(sql).matches()) {
      return sql.substring(0, sql.lastIndexOf(" AS ")) + " AS " + type + ")";
    }
    return sql == null || type.isEmpty() || !sql.startsWith("'")
        ? sql
        : "CAST(" + sql + " AS " + type + ")";
  }

  private static int length(DataType type) {
    PostgresType known = PostgresType.of(type);
    return known != null ? known.lengthBytes() : type.enumeration() != null ? 4 : -1;
  }

  private static String identity(IdentityKind kind) {
    return switch (kind) {
      case NONE, SERIAL -> "";
      case ALWAYS -> "a";
      case BY_DEFAULT -> "d";
    };
  }
}
