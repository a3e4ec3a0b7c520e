package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The type names that {@code Connection.createArrayOf} accepts. */
public final class ElementTypes {
  private ElementTypes() {}

  /** The type of a name, SQL's or PostgreSQL's, in any case; 42704 when there is none. */
  public static ColumnType named(String name) throws SQLException {
    ValueKind kind = kind(name);
    if (kind == null) {
      throw SqlErrors.of("42704", "there is no type '" + name + "'");
    }
    return ColumnType.of(kind);
  }

  static @Nullable ValueKind kind(String name) {
    String wanted = name.strip().toUpperCase(Locale.ROOT);
    for (ValueKind kind : ValueKind.values()) {
      if (kind != ValueKind.ARRAY
          && (kind.typeName().equalsIgnoreCase(wanted) || kind.name().equals(wanted))) {
        return kind;
      }
    }
    return switch (wanted) {
      case "INT", "INT4" -> ValueKind.INTEGER;
      case "INT8", "LONG" -> ValueKind.BIGINT;
      case "INT2" -> ValueKind.SMALLINT;
      case "FLOAT", "FLOAT8", "DOUBLE PRECISION" -> ValueKind.DOUBLE;
      case "FLOAT4" -> ValueKind.REAL;
      case "NUMERIC" -> ValueKind.DECIMAL;
      case "TEXT", "STRING", "BPCHAR" -> ValueKind.VARCHAR;
      case "BOOL" -> ValueKind.BOOLEAN;
      case "BYTEA", "BLOB" -> ValueKind.VARBINARY;
      case "TIMESTAMPTZ" -> ValueKind.TIMESTAMP_TZ;
      case "JSONB" -> ValueKind.JSON;
      default -> null;
    };
  }
}
