package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.type.ExtendedTypeNameSpec;
import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import io.phenixdb.parser.type.SearchTypeNameSpec;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.syntax.ResolvedTypeName;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.IntervalRange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import java.util.Objects;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Resolves the names of types. Stateless. */
public final class TypeResolver {
  private static final int MAX_SECOND_DIGITS = 6;

  private TypeResolver() {}

  /** The type of a name; 42704 if there is none. */
  public static RelDataType resolve(
      SqlTypeNameSpec name, Expressions make, PlanningContext context) {
    return switch (name) {
      case SqlCollectionTypeNameSpec array ->
          make.arrayOf(resolve(array.getElementTypeName(), make, context));
      case JsonTypeNameSpec json ->
          make.type(json.isOrdered() ? DataType.JSONB : DataType.JSON, false);
      case IntervalTypeNameSpec interval when interval.isPlain() ->
          make.type(interval(interval), false);
      case IntervalTypeNameSpec interval ->
          make.types().createSqlIntervalType(interval.qualifier());
      case VectorTypeNameSpec vector
          when vector.dimension() == VectorTypeNameSpec.UNSPECIFIED_DIMENSION ->
          make.type(
              switch (vector.element()) {
                case FLOAT32, INT8 -> DataType.OPEN_VECTOR;
                case FLOAT16 -> DataType.OPEN_HALFVEC;
                case BINARY -> DataType.VARBIT;
              },
              false);
      case VectorTypeNameSpec vector ->
          make.types().createVectorType(vector.dimension(), vector.element());
      case SearchTypeNameSpec search ->
          make.type(search.isQuery() ? DataType.TSQUERY : DataType.TSVECTOR, false);
      case ResolvedTypeName resolved -> make.type(resolved.type(), false);
      case SqlBasicTypeNameSpec basic -> make.type(basic(basic, make.types()), false);
      case ExtendedTypeNameSpec extended -> make.type(sized(extended), false);

      case SqlUserDefinedTypeNameSpec _ -> named(name.getTypeName(), make, context);
      default -> throw unsupported(name);
    };
  }

  /** The type that holds an interval with the fields and the digits of a name. */
  static DataType interval(IntervalTypeNameSpec name) {
    return interval(name, name.digits());
  }

  /** The same as PostgreSQL reads it, where {@code SECOND(n)} has n fractional digits. */
  public static DataType postgresInterval(IntervalTypeNameSpec name) {
    boolean seconds = name.qualifier().getStartUnit() == TimeUnit.SECOND && name.digits() < 0;
    return interval(
        name, seconds ? name.qualifier().getStartPrecisionPreservingDefault() : name.digits());
  }

  private static DataType interval(IntervalTypeNameSpec name, int digits) {
    IntervalRange range =
        name.isPlain()
            ? IntervalRange.ALL
            : IntervalRange.valueOf(name.qualifier().timeUnitRange.name());
    return DataType.interval(
        range, digits < 0 ? DataType.INTERVAL.precision() : Math.min(digits, MAX_SECOND_DIGITS));
  }

  private static DataType sized(ExtendedTypeNameSpec name) {
    ExtendedKind kind =
        ExtendedKind.valueOf(name.getTypeName().getSimple().toUpperCase(Locale.ROOT));
    if (name.length() == 0) {
      throw StatementErrors.at(
          name.getParserPos(),
          SqlState.INVALID_ARGUMENT,
          "the length of type " + kind + " must be at least 1",
          null);
    }
    return name.length() < 0 ? DataType.of(kind) : DataType.of(kind, name.length(), 0);
  }

  private static DataType basic(SqlBasicTypeNameSpec name, PhenixTypeFactory types) {
    SqlTypeName type = Objects.requireNonNull(SqlTypeName.get(name.getTypeName().getSimple()));
    boolean sized = name.getPrecision() != RelDataType.PRECISION_NOT_SPECIFIED;
    if (type == SqlTypeName.DECIMAL) {
      int scale = name.getScale() == RelDataType.SCALE_NOT_SPECIFIED ? 0 : name.getScale();
      return sized ? DataType.numeric(name.getPrecision(), scale) : DataType.NUMERIC;
    }
    if (type == SqlTypeName.TIME_TZ || type == SqlTypeName.TIME_WITH_LOCAL_TIME_ZONE) {
      return sized
          ? DataType.of(ExtendedKind.TIMETZ, Math.min(name.getPrecision(), MAX_SECOND_DIGITS), 0)
          : DataType.TIMETZ;
    }
    if (sized && name.getPrecision() == 0 && SqlTypeName.STRING_TYPES.contains(type)) {
      throw StatementErrors.at(
          name.getParserPos(),
          SqlState.INVALID_ARGUMENT,
          "the length of type " + type + " must be at least 1",
          null);
    }
    return TypeMapping.dataType(
        sized && type.allowsPrec()
            ? types.createSqlType(type, name.getPrecision())
            : types.createSqlType(type));
  }

  private static RelDataType named(SqlIdentifier name, Expressions make, PlanningContext context) {
    TypeDefinition defined = context.findType(name.names);
    RelDataType type =
        defined != null ? make.type(defined.type(), false) : make.types().named(name.names);
    if (defined != null || (type != null && !isHiddenByTable(type, name, context))) {
      context.note(names -> {
        if (defined != null) {
          names.types.put(name.names, defined);
        } else {
          names.use(Reference.toBuiltIn(name.names.getLast()));
        }
      });
      return defined == null && name.names.getLast().equals(PostgresType.BPCHAR.typeName())
          ? make.type(DataType.ANY_CHAR, false)
          : Objects.requireNonNull(type);
    }
    if (context.find(name.names, context.catalog()::table) instanceof TableDefinition table) {
      context.note(names -> names.types.put(name.names, table));
      return make.type(TableRowType.of(table), false);
    }
    String replacement = replacement(name.names.getLast());
    throw replacement != null
        ? StatementErrors.unsupported(name, name.names.getLast() + " is not supported", replacement)
        : StatementErrors.at(
            name,
            SqlState.UNDEFINED_OBJECT,
            "type \"" + String.join(".", name.names) + "\" does not exist");
  }

  /**
   * Whether a name means the row type of a table. Programs for release 7e9813f1 may name a table
   * like a type that it did not have, such as {@code line}.
   */
  private static boolean isHiddenByTable(
      RelDataType builtIn, SqlIdentifier name, PlanningContext context) {
    return TypeMapping.dataType(builtIn).extension() instanceof ExtendedKind kind
        && kind.yieldsToTables()
        && !context.prefersBuiltIns(name.names)
        && context.find(name.names, context.catalog()::table) != null;
  }

  /** What to use in place of a type of PostgreSQL that is missing; null for any other name. */
  static @Nullable String replacement(String type) {
    return switch (type) {
      case "macaddr8" -> "use VARCHAR";
      default -> null;
    };
  }

  private static DatabaseException unsupported(SqlTypeNameSpec name) {
    return StatementErrors.at(
        name.getParserPos(),
        SqlState.FEATURE_NOT_SUPPORTED,
        "the type " + name.getTypeName() + " is not supported",
        null);
  }
}
