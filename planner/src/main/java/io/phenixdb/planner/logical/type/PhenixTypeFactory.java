package io.phenixdb.planner.logical.type;

import io.phenixdb.parser.type.ExtendedTypeFactory;
import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.jdbc.JavaTypeFactoryImpl;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactoryImpl;
import org.apache.calcite.sql.SqlCollation;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeMappingRule;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Makes the planner's types: Calcite's, VECTOR, JSON and enumerations; text is in UTF-8.
 * Thread-safe.
 */
public final class PhenixTypeFactory extends JavaTypeFactoryImpl implements ExtendedTypeFactory {
  /** A direct-mapped cache of {@link #of}, with nullable types in odd slots. Races are harmless. */
  private static final @Nullable Mapped[] RECENT = new Mapped[512];

  private record Mapped(DataType type, RelDataType calcite) {}

  /** A factory over {@link PhenixTypeSystem}. */
  public PhenixTypeFactory() {
    super(PhenixTypeSystem.INSTANCE);
  }

  @Override
  public Charset getDefaultCharset() {
    return StandardCharsets.UTF_8;
  }

  @Override
  public RelDataType createVectorType(int dimension, VectorElement element) {
    return vector(
        dimension, io.phenixdb.storage.column.type.VectorElement.valueOf(element.name()), false);
  }

  @Override
  public RelDataType createJsonType(boolean ordered) {
    return canonize(new JsonSqlType(false, ordered));
  }

  private RelDataType vector(
      int dimension, io.phenixdb.storage.column.type.VectorElement element, boolean nullable) {
    return canonize(
        new VectorSqlType(createSqlType(SqlTypeName.REAL), dimension, element, nullable));
  }

  @Override
  public RelDataType createTypeWithNullability(RelDataType type, boolean nullable) {
    if (type instanceof VectorSqlType vector) {
      return vector.isNullable() == nullable ? vector : canonize(vector.withNullability(nullable));
    }
    if (type instanceof JsonSqlType json) {
      return type.isNullable() == nullable
          ? type
          : canonize(new JsonSqlType(nullable, json.isOrdered()));
    }
    if (type instanceof EnumSqlType enumeration) {
      return type.isNullable() == nullable
          ? type
          : canonize(new EnumSqlType(enumeration.enumeration(), nullable));
    }
    if (type instanceof ExtendedSqlType extended) {
      return type.isNullable() == nullable
          ? type
          : canonize(new ExtendedSqlType(extended.dataType(), nullable));
    }
    if (type instanceof ReferenceSqlType reference) {
      return type.isNullable() == nullable
          ? type
          : canonize(new ReferenceSqlType(reference.reference(), nullable));
    }
    if (type instanceof ZeroBasedSqlType array) {
      return type.isNullable() == nullable ? type : canonize(array.withNullability(nullable));
    }
    return super.createTypeWithNullability(type, nullable);
  }

  @Override
  public RelDataType createTypeWithCharsetAndCollation(
      RelDataType type, Charset charset, SqlCollation collation) {
    return type instanceof JsonSqlType || type instanceof EnumSqlType
        ? type
        : super.createTypeWithCharsetAndCollation(type, charset, collation);
  }

  @Override
  public RelDataType enforceTypeWithNullability(RelDataType type, boolean nullable) {
    return type instanceof VectorSqlType
            || type instanceof JsonSqlType
            || type instanceof EnumSqlType
            || type instanceof ExtendedSqlType
        ? createTypeWithNullability(type, nullable)
        : super.enforceTypeWithNullability(type, nullable);
  }

  @Override
  public @Nullable RelDataType leastRestrictive(List<RelDataType> types, SqlTypeMappingRule rule) {
    if (types.stream().anyMatch(ExtendedSqlType.class::isInstance)) {
      return extended(types);
    }
    if (types.stream().anyMatch(EnumSqlType.class::isInstance)) {
      return labels(types);
    }
    if (types.stream().anyMatch(type -> ReferenceSqlType.reference(type) != null)
        && types.stream().anyMatch(PhenixTypeFactory::isPlainNumber)) {
      return super.leastRestrictive(types.stream().map(this::withoutReference).toList(), rule);
    }
    boolean anyNullable = false;
    VectorSqlType first = null;
    for (RelDataType type : types) {
      anyNullable |= type.isNullable() || type.getSqlTypeName() == SqlTypeName.NULL;
      if (type instanceof VectorSqlType vector) {
        if (first != null && first.dimension() != vector.dimension()) {
          return null;
        }
        first =
            first == null || first.element() == vector.element()
                ? vector
                : (VectorSqlType) computed(first, vector);
      }
    }
    if (first == null) {
      RelDataType json = json(types);
      return json != null
          ? createTypeWithNullability(json, anyNullable)
          : ragged(types, whole(types, super.leastRestrictive(types, rule)));
    }
    for (RelDataType type : types) {
      if (!(type instanceof VectorSqlType) && type.getSqlTypeName() != SqlTypeName.NULL) {
        return null;
      }
    }
    return createTypeWithNullability(first, anyNullable);
  }

  /** The one extended type that all have, without its parameters where these differ; or null. */
  private @Nullable RelDataType extended(List<RelDataType> types) {
    List<DataType> distinct =
        types.stream()
            .map(TypeMapping::dataType)
            .filter(type -> !type.equals(DataType.NULL))
            .distinct()
            .toList();
    boolean nullable =
        types.stream()
            .anyMatch(type -> type.isNullable() || type.getSqlTypeName() == SqlTypeName.NULL);
    ExtendedKind kind = distinct.getFirst().extension();
    if (distinct.size() == 1) {
      return of(distinct.getFirst(), nullable);
    }
    if (kind == null || !distinct.stream().allMatch(type -> type.is(kind))) {
      return null;
    }
    return of(kind == ExtendedKind.ROW ? distinct.getFirst() : DataType.of(kind), nullable);
  }

  private static boolean isPlainNumber(RelDataType type) {
    return SqlTypeName.INT_TYPES.contains(type.getSqlTypeName())
        && ReferenceSqlType.reference(type) == null;
  }

  /** References to objects beside other numbers are the OIDs that they are. */
  private RelDataType withoutReference(RelDataType type) {
    return ReferenceSqlType.reference(type) == null
        ? type
        : createTypeWithNullability(createSqlType(SqlTypeName.BIGINT), type.isNullable());
  }

  /** JSONB where all values are, and strings; null where any are no JSON. */
  private static @Nullable RelDataType json(List<RelDataType> types) {
    RelDataType json = null;
    for (RelDataType type : types) {
      if (JsonSqlType.isJson(type)) {
        json = json == null || !JsonSqlType.isOrdered(type) ? type : json;
      } else if (type.getSqlTypeName() != SqlTypeName.CHAR
          && type.getSqlTypeName() != SqlTypeName.NULL) {
        return null;
      }
    }
    return json;
  }

  /** Values of one enumeration, beside which strings are labels. */
  private @Nullable RelDataType labels(List<RelDataType> types) {
    EnumSqlType first = null;
    boolean nullable = false;
    for (RelDataType type : types) {
      nullable |= type.isNullable() || type.getSqlTypeName() == SqlTypeName.NULL;
      if (type instanceof EnumSqlType enumeration && first == null) {
        first = enumeration;
      }
    }
    for (RelDataType type : types) {
      boolean fits =
          type.getSqlTypeName() == SqlTypeName.NULL
              || type.getSqlTypeName() == SqlTypeName.CHAR
              || (first != null && first.hasValuesOf(type));
      if (!fits) {
        return null;
      }
    }
    return first == null ? null : createTypeWithNullability(first, nullable);
  }

  /**
   * Decimals together keep the fraction of each: where not all digits fit, a value that is too
   * large is an error, and none is rounded without a word.
   */
  private @Nullable RelDataType whole(List<RelDataType> types, @Nullable RelDataType least) {
    if (least == null || least.getSqlTypeName() != SqlTypeName.DECIMAL) {
      return least;
    }
    int scale = types.stream().mapToInt(type -> Math.max(0, type.getScale())).max().orElse(0);
    return scale <= least.getScale()
        ? least
        : createTypeWithNullability(
            createSqlType(SqlTypeName.DECIMAL, DataType.MAX_DECIMAL_PRECISION, scale),
            least.isNullable());
  }

  /** Texts of different limits together have none, as in PostgreSQL. */
  private @Nullable RelDataType ragged(List<RelDataType> types, @Nullable RelDataType least) {
    boolean limited =
        least != null
            && least.getSqlTypeName() == SqlTypeName.VARCHAR
            && least.getPrecision() != RelDataType.PRECISION_NOT_SPECIFIED;
    return least != null
            && limited
            && types.stream().anyMatch(type -> type.getPrecision() != least.getPrecision())
        ? createTypeWithNullability(
            text(SqlTypeName.VARCHAR, DataType.UNBOUNDED), least.isNullable())
        : least;
  }

  /**
   * The type that PostgreSQL's catalog has under a name, or null. Texts have names of their own in
   * the grammar; here are those that only the catalog uses, and the others between quotes.
   *
   * @param names the name, perhaps behind pg_catalog
   */
  public @Nullable RelDataType named(List<String> names) {
    if (names.size() == 2 && names.getFirst().equals(SystemTableDefinitions.INFORMATION_SCHEMA)) {
      return switch (names.getLast()) {
        case "cardinal_number" -> of(DataType.INTEGER, true);
        case "character_data", "sql_identifier" -> of(DataType.VARCHAR, true);
        case "yes_or_no" -> of(DataType.varchar(3), true);
        case "time_stamp" -> of(PostgresType.TIMESTAMPTZ, true);
        default -> null;
      };
    }
    boolean system =
        names.size() == 1
            || (names.size() == 2 && names.getFirst().equals(SystemTableDefinitions.PG_CATALOG));
    if (system && names.getLast().startsWith("_") && !names.getLast().startsWith("__")) {
      // PostgreSQL's catalog names an array type after its elements.
      RelDataType element = named(List.of(names.getLast().substring(1)));
      return element == null ? null : createTypeWithNullability(createArrayType(element, -1), true);
    }
    PostgresType type = system ? PostgresType.named(names.getLast()) : null;
    return switch (type) {
      case null -> null;
      case BIT, RECORD, VOID, TRIGGER, UNKNOWN -> null;
      case CHAR -> of(DataType.varchar(1), true);
      default -> of(type, true);
    };
  }

  /** The planner's type for one that PostgreSQL's catalog has. */
  public RelDataType of(PostgresType type, boolean nullable) {
    RelDataType made =
        switch (type) {
          case INT2VECTOR, OIDVECTOR ->
              new ZeroBasedSqlType(
                  of(java.util.Objects.requireNonNull(type.columnType().component()), true),
                  type,
                  nullable);
          default ->
              type.isReference()
                  ? new ReferenceSqlType(type, nullable)
                  : of(type.columnType(), nullable);
        };
    return canonize(made);
  }

  /** The type of what is computed from vectors component by component; they have one dimension. */
  public RelDataType computed(VectorSqlType left, VectorSqlType right) {
    return vector(
        left.dimension(),
        VectorSqlType.computed(left.element(), right.element()),
        left.isNullable() || right.isNullable());
  }

  /** The planner's type for a storage type. */
  public RelDataType of(DataType type, boolean nullable) {
    int slot = (2 * type.hashCode() + (nullable ? 1 : 0)) & (RECENT.length - 1);
    if (RECENT[slot] instanceof Mapped known && known.type().equals(type)) {
      return known.calcite();
    }
    RelDataType made = createTypeWithNullability(notNull(type), nullable);
    // Users' types may be renamed, and belong to one database.
    if (type.parts().allMatch(part -> part.enumeration() == null && part.row() == null)) {
      RECENT[slot] = new Mapped(type, made);
    }
    return made;
  }

  private RelDataType notNull(DataType type) {
    return switch (type.kind()) {
      case NULL -> createSqlType(SqlTypeName.NULL);
      case BOOLEAN -> createSqlType(SqlTypeName.BOOLEAN);
      case TINYINT -> createSqlType(SqlTypeName.TINYINT);
      case SMALLINT -> createSqlType(SqlTypeName.SMALLINT);
      case INTEGER -> createSqlType(SqlTypeName.INTEGER);
      case BIGINT -> createSqlType(SqlTypeName.BIGINT);
      case REAL -> createSqlType(SqlTypeName.REAL);
      case DOUBLE -> createSqlType(SqlTypeName.DOUBLE);
      case DECIMAL -> createSqlType(SqlTypeName.DECIMAL, type.precision(), type.scale());
      // Calcite would pad the values of a CHAR without a length.
      case CHAR ->
          type.precision() == DataType.UNBOUNDED
              ? canonize(new ExtendedSqlType(DataType.ANY_CHAR, false))
              : text(SqlTypeName.CHAR, type.precision());
      case VARCHAR -> text(SqlTypeName.VARCHAR, type.precision());
      case JSON -> createJsonType(type.equals(DataType.JSONB));
      case VARBINARY ->
          type.precision() == DataType.UNBOUNDED
              ? createSqlType(SqlTypeName.VARBINARY)
              : createSqlType(SqlTypeName.VARBINARY, type.precision());
      case DATE -> createSqlType(SqlTypeName.DATE);
      case TIME -> createSqlType(SqlTypeName.TIME, type.precision());
      case TIMESTAMP -> createSqlType(SqlTypeName.TIMESTAMP, type.precision());
      case TIMESTAMP_TZ ->
          createSqlType(SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE, type.precision());
      case INTERVAL_MONTH ->
          createSqlIntervalType(
              new SqlIntervalQualifier(TimeUnit.YEAR, TimeUnit.MONTH, SqlParserPos.ZERO));
      case INTERVAL_MICROS ->
          createSqlIntervalType(
              new SqlIntervalQualifier(TimeUnit.DAY, TimeUnit.SECOND, SqlParserPos.ZERO));
      case UUID -> createSqlType(SqlTypeName.UUID);
      case EXTENDED -> canonize(new ExtendedSqlType(type, false));
      case ENUM ->
          canonize(new EnumSqlType(java.util.Objects.requireNonNull(type.enumeration()), false));
      case ARRAY ->
          createArrayType(of(java.util.Objects.requireNonNull(type.component()), true), -1);
      case VECTOR ->
          vector(type.precision(), java.util.Objects.requireNonNull(type.element()), false);
    };
  }

  private RelDataType text(SqlTypeName name, int length) {
    RelDataType type =
        length == DataType.UNBOUNDED ? createSqlType(name) : createSqlType(name, length);
    return ((RelDataTypeFactoryImpl) this)
        .createTypeWithCharsetAndCollation(type, StandardCharsets.UTF_8, SqlCollation.IMPLICIT);
  }
}
