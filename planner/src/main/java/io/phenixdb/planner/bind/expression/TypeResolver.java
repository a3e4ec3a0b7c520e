package io.phenixdb.planner.bind.expression;

import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.bind.value.Expressions;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.Objects;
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
  /** The fractional digits of a DECIMAL without precision that holds a double or any text. */
  static final int DOUBLE_DIGITS = 16;

  private TypeResolver() {}

  /** The type of a name; 42704 if there is none. */
  public static RelDataType resolve(
      SqlTypeNameSpec name, Expressions make, PlanningContext context) {
    return switch (name) {
      case SqlCollectionTypeNameSpec array ->
          make.arrayOf(resolve(array.getElementTypeName(), make, context));
      case JsonTypeNameSpec json ->
          make.type(json.isOrdered() ? DataType.JSONB : DataType.JSON, false);
      case IntervalTypeNameSpec interval ->
          make.types().createSqlIntervalType(interval.qualifier());
      case VectorTypeNameSpec vector ->
          make.types().createVectorType(vector.dimension(), vector.element());
      case SqlBasicTypeNameSpec basic -> make.type(basic(basic, make.types()), false);

      case SqlUserDefinedTypeNameSpec _ -> named(name.getTypeName(), make, context);
      default -> throw unsupported(name);
    };
  }

  private static DataType basic(SqlBasicTypeNameSpec name, PhenixTypeFactory types) {
    SqlTypeName type = Objects.requireNonNull(SqlTypeName.get(name.getTypeName().getSimple()));
    boolean sized = name.getPrecision() != RelDataType.PRECISION_NOT_SPECIFIED;
    if (type == SqlTypeName.DECIMAL) {
      int scale = name.getScale() == RelDataType.SCALE_NOT_SPECIFIED ? 0 : name.getScale();
      return sized
          ? DataType.numeric(name.getPrecision(), scale)
          : DataType.decimal(DataType.MAX_DECIMAL_PRECISION, DOUBLE_DIGITS);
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
    if (type != null) {
      return type;
    }
    String replacement = replacement(name.names.getLast());
    throw replacement != null
        ? StatementErrors.unsupported(name, name.names.getLast() + " is not supported", replacement)
        : StatementErrors.at(
            name,
            SqlState.UNDEFINED_OBJECT,
            "type \"" + String.join(".", name.names) + "\" does not exist");
  }

  /** What to use in place of a type of PostgreSQL that is missing; null for any other name. */
  static @Nullable String replacement(String type) {
    return switch (type) {
      case "inet", "cidr", "macaddr", "macaddr8", "xml" -> "use VARCHAR";
      case "money" -> "use NUMERIC(19, 2)";
      case "int4range", "int8range", "numrange", "daterange", "tsrange", "tstzrange" ->
          "use two columns, one for each bound";
      case "ts_rewrite" -> "combine queries with ||, && and !!";
      case "point", "box", "circle", "polygon", "lseg" -> "use columns of type DOUBLE";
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

  /** Whether a name is DECIMAL without a precision, or an array of that. */
  public static boolean isAnyDecimal(SqlTypeNameSpec name) {
    return name instanceof SqlCollectionTypeNameSpec array
        ? isAnyDecimal(array.getElementTypeName())
        : name instanceof SqlBasicTypeNameSpec basic
            && basic.getTypeName().getSimple().equals(SqlTypeName.DECIMAL.name())
            && basic.getPrecision() == RelDataType.PRECISION_NOT_SPECIFIED;
  }
}
