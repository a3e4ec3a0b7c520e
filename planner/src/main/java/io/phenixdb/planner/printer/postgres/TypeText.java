package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.type.ExtendedTypeNameSpec;
import io.phenixdb.parser.type.SearchTypeNameSpec;
import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;

/** Names of types as {@code format_type} writes them. Stateless. */
final class TypeText {
  private TypeText() {}

  static String of(SqlDataTypeSpec type, ObjectNaming naming) {
    return of(type.getTypeNameSpec(), naming);
  }

  private static String of(SqlTypeNameSpec type, ObjectNaming naming) {
    return switch (type) {
      case SqlCollectionTypeNameSpec array -> of(array.getElementTypeName(), naming) + "[]";
      case SearchTypeNameSpec search -> search.isQuery() ? "tsquery" : "tsvector";
      case SqlBasicTypeNameSpec basic -> basic(basic);
      case VectorTypeNameSpec vector -> vector(vector);
      case ExtendedTypeNameSpec sized ->
          sized.getTypeName().getSimple().replace("varbit", "bit varying")
              + (sized.length() < 0 ? "" : "(" + sized.length() + ")");
      case SqlUserDefinedTypeNameSpec user
          when user.getTypeName().names.equals(List.of("varchar")) ->
          "character varying";
      case SqlUserDefinedTypeNameSpec user ->
          user.getTypeName().names.stream().map(naming::quoted).collect(Collectors.joining("."));
      default -> type.getTypeName().toString().toLowerCase(Locale.ROOT);
    };
  }

  private static String vector(VectorTypeNameSpec vector) {
    String name =
        switch (vector.element()) {
          case FLOAT32, INT8 -> "vector";
          case FLOAT16 -> "halfvec";
          case BINARY -> "bit";
        };
    if (vector.dimension() == VectorTypeNameSpec.UNSPECIFIED_DIMENSION) {
      return name;
    }
    String element = vector.element() == VectorElement.INT8 ? ",int8" : "";
    return name + "(" + vector.dimension() + element + ")";
  }

  private static String basic(SqlBasicTypeNameSpec type) {
    String name = type.getTypeName().getSimple().toUpperCase(Locale.ROOT);
    boolean sized = type.getPrecision() != RelDataType.PRECISION_NOT_SPECIFIED;
    String size = sized ? "(" + type.getPrecision() + ")" : "";
    return switch (name) {
      case "VARCHAR" -> sized ? "character varying" + size : "text";
      case "CHAR" -> "character" + size;
      case "VARBINARY", "BINARY" -> "bytea";
      case "TINYINT", "SMALLINT" -> "smallint";
      case "DOUBLE", "FLOAT" -> "double precision";
      case "DECIMAL" ->
          sized && type.getScale() != RelDataType.SCALE_NOT_SPECIFIED
              ? "numeric(" + type.getPrecision() + "," + type.getScale() + ")"
              : "numeric" + size;
      case "TIME", "TIMESTAMP" -> name.toLowerCase(Locale.ROOT) + size + " without time zone";
      case "TIME_TZ", "TIMESTAMP_TZ", "TIMESTAMP_WITH_LOCAL_TIME_ZONE" ->
          (name.startsWith("TIMESTAMP") ? "timestamp" : "time") + size + " with time zone";
      default -> name.toLowerCase(Locale.ROOT).replace('_', ' ') + size;
    };
  }
}
