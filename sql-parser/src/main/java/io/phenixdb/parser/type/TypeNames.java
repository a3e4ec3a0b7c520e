package io.phenixdb.parser.type;

import io.phenixdb.parser.error.ParseError;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Resolves type names that are no keywords of the grammar: PostgreSQL's short names and our
 * aliases.
 */
public final class TypeNames {

  private TypeNames() {}

  /**
   * Returns the type that a name stands for. An unknown name becomes a user-defined type name,
   * which the planner rejects.
   *
   * @param precision a length or digits behind the name, or {@code PRECISION_NOT_SPECIFIED}
   * @param scale digits behind the point, or {@code SCALE_NOT_SPECIFIED}
   */
  public static SqlTypeNameSpec resolve(
      SqlIdentifier name, int precision, int scale, SqlParserPos position) {
    boolean written = name.isSimple() && !name.isComponentQuoted(0);
    SqlTypeName sized = written ? sized(name.getSimple()) : null;
    if (sized != null) {
      return new SqlBasicTypeNameSpec(sized, precision, scale, position);
    }
    if (written
        && name.getSimple().equals("bpchar")
        && precision != RelDataType.PRECISION_NOT_SPECIFIED) {
      return new SqlBasicTypeNameSpec(SqlTypeName.CHAR, precision, scale, position);
    }
    if (written
        && (name.getSimple().equals("varbit") || name.getSimple().equals("sparsevec"))
        && scale == RelDataType.SCALE_NOT_SPECIFIED) {
      return new ExtendedTypeNameSpec(name.getSimple(), precision, position);
    }
    if (precision != RelDataType.PRECISION_NOT_SPECIFIED) {
      throw ParseError.syntax(
          position, "the type " + name + " takes no length", "leave out (" + precision + ")");
    }
    return written ? resolve(name, position) : new SqlUserDefinedTypeNameSpec(name, position);
  }

  /** The type of a name that may have a length or digits, or null for another name. */
  private static @Nullable SqlTypeName sized(String name) {
    return switch (name) {
      case "nchar" -> SqlTypeName.CHAR;
      case "nvarchar", "varchar2", "nvarchar2" -> SqlTypeName.VARCHAR;
      case "clob", "nclob" -> SqlTypeName.VARCHAR;
      case "blob", "raw" -> SqlTypeName.VARBINARY;
      case "number" -> SqlTypeName.DECIMAL;
      case "datetime" -> SqlTypeName.TIMESTAMP;
      case "timestamptz" -> SqlTypeName.TIMESTAMP_TZ;
      case "timetz" -> SqlTypeName.TIME_TZ;
      default -> null;
    };
  }

  private static SqlTypeNameSpec resolve(SqlIdentifier name, SqlParserPos position) {
    return switch (name.getSimple()) {
      case "text", "string", "ntext" -> new TextTypeNameSpec(position);
      case "longvarchar", "longnvarchar" -> basic(SqlTypeName.VARCHAR, position);
      case "byte" -> basic(SqlTypeName.TINYINT, position);
      case "bool" -> basic(SqlTypeName.BOOLEAN, position);
      case "int2" -> basic(SqlTypeName.SMALLINT, position);
      case "int4" -> basic(SqlTypeName.INTEGER, position);
      case "int8" -> basic(SqlTypeName.BIGINT, position);
      case "float4" -> basic(SqlTypeName.REAL, position);
      case "float8" -> basic(SqlTypeName.DOUBLE, position);
      case "bytea", "longvarbinary" -> basic(SqlTypeName.VARBINARY, position);
      case "regconfig", "jsonpath" -> new TextTypeNameSpec(position);
      case "tsvector" -> new SearchTypeNameSpec(position, false);
      case "tsquery" -> new SearchTypeNameSpec(position, true);
      case "json" -> new JsonTypeNameSpec(position);
      case "jsonb" -> new JsonTypeNameSpec(position, true);
      case "serial", "bigserial", "smallserial" ->
          throw ParseError.unsupported(
              position,
              "the type " + name.getSimple() + " is for columns of a table only",
              "write the integer type after it");
      default -> new SqlUserDefinedTypeNameSpec(name, position);
    };
  }

  /**
   * A text behind the name of its type: a cast. CHAR without a length is as long as the text here,
   * not one character as elsewhere.
   */
  public static SqlNode typed(SqlParserPos position, SqlTypeNameSpec type, SqlNode text) {
    boolean asItIs =
        type instanceof SqlBasicTypeNameSpec basic
            && basic.getTypeName().getSimple().equals(SqlTypeName.CHAR.name())
            && basic.getPrecision() == RelDataType.PRECISION_NOT_SPECIFIED;
    return asItIs
        ? text
        : SqlStdOperatorTable.CAST.createCall(
            position, text, new SqlDataTypeSpec(type, type.getParserPos()));
  }

  /**
   * The type FLOAT(n), a number with at least n binary digits: REAL for 1 to 24, DOUBLE for 25 to
   * 53.
   */
  public static SqlTypeNameSpec floating(int binaryDigits, SqlParserPos position) {
    if (binaryDigits < 1 || binaryDigits > 53) {
      throw ParseError.syntax(
          position,
          "a FLOAT cannot have " + binaryDigits + " binary digits",
          "FLOAT(n) takes 1 to 53; a vector is written VECTOR(n)");
    }
    return basic(binaryDigits <= 24 ? SqlTypeName.REAL : SqlTypeName.DOUBLE, position);
  }

  private static SqlTypeNameSpec basic(SqlTypeName type, SqlParserPos position) {
    return new SqlBasicTypeNameSpec(type, RelDataType.PRECISION_NOT_SPECIFIED, position);
  }
}
