package io.phenixdb.planner.catalog.foreign;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The local types for the column types of sources. Each holds all values without loss. */
public final class SourceTypes {
  private static final int MICROSECOND_DIGITS = 6;
  private static final int UNSIGNED_BIGINT_DIGITS = 20;
  private static final int MYSQL_TIME_DIGITS = 0;

  /** The local type of each name that has the same meaning in all dialects. */
  private static final Map<String, DataType> COMMON = new HashMap<>();

  static {
    common(DataType.BOOLEAN, "boolean", "bool");
    common(DataType.of(TypeKind.TINYINT), "tinyint");
    common(DataType.of(TypeKind.SMALLINT), "smallint", "year");
    common(DataType.INTEGER, "integer", "int", "mediumint");
    common(DataType.BIGINT, "bigint");
    common(DataType.of(TypeKind.REAL), "real");
    common(DataType.DOUBLE, "double", "double precision", "float");
    common(
        DataType.VARBINARY,
        "bytea",
        "binary",
        "varbinary",
        "binary varying",
        "binary large object",
        "blob",
        "tinyblob",
        "mediumblob",
        "longblob");
    common(DataType.DATE, "date");
    common(DataType.UUID, "uuid");
    common(DataType.JSON, "json");
    common(DataType.JSONB, "jsonb");
    common(DataType.NUMERIC, "decfloat");
    common(DataType.TIMETZ, "time with time zone");
    common(DataType.VARBIT, "bit varying");
  }

  private static final Set<String> MYSQL_SHAPES =
      Set.of(
          "geometry",
          "point",
          "linestring",
          "polygon",
          "multipoint",
          "multilinestring",
          "multipolygon",
          "geometrycollection",
          "geomcollection",
          "vector");

  private SourceTypes() {}

  private static void common(DataType type, String... names) {
    for (String name : names) {
      COMMON.put(name, type);
    }
  }

  /**
   * The text of a type, such as {@code timestamp(3) with time zone}, taken apart.
   *
   * @param name its words in lower case
   * @param numbers what stands in its parentheses
   */
  public record Spelling(String name, List<Integer> numbers) {
    /** Reads a text. */
    public static Spelling of(String text) {
      String lower = text.toLowerCase(Locale.ROOT).strip();
      int open = lower.indexOf('(');
      int close = lower.lastIndexOf(')');
      if (open < 0 || close < open) {
        return new Spelling(lower, List.of());
      }
      String name = lower.substring(0, open).strip() + lower.substring(close + 1);
      try {
        return new Spelling(
            name,
            Arrays.stream(lower.substring(open + 1, close).split(",", -1))
                .map(number -> Integer.valueOf(number.strip()))
                .toList());
      } catch (NumberFormatException e) {
        return new Spelling(name, List.of()); // The labels of an ENUM, for example.
      }
    }

    private int number(int index, int otherwise) {
      return index < numbers.size() ? numbers.get(index) : otherwise;
    }
  }

  /** The local type for the text of a source's type. An unknown type becomes VARCHAR. */
  public static DataType of(SourceDialect dialect, String text) {
    String lower = text.toLowerCase(Locale.ROOT).strip();
    int array =
        lower.endsWith("[]")
            ? lower.length() - 2
            : dialect == SourceDialect.MYSQL ? -1 : lower.lastIndexOf(" array");
    if (array > 0 && dialect != SourceDialect.SQLITE) {
      return DataType.array(of(dialect, lower.substring(0, array)));
    }
    Spelling type = Spelling.of(lower);
    return switch (dialect) {
      case MYSQL -> mysql(type);
      case SQLITE -> sqlite(type);
      case POSTGRESQL, PHENIXDB -> postgres(type);
      case H2, OTHER -> standard(type);
    };
  }

  private static DataType standard(Spelling type) {
    int length = type.number(0, 0);
    return switch (type.name()) {
      case "numeric", "decimal" ->
          length < 1 || length > Numerics.MAX_PRECISION
              ? DataType.NUMERIC
              : DataType.numeric(length, type.number(1, 0));
      case "character", "char" -> length < 1 ? DataType.VARCHAR : DataType.character(length);
      case "character varying", "varchar" ->
          length < 1 ? DataType.VARCHAR : DataType.varchar(length);
      case "time", "time without time zone" ->
          fractional(TypeKind.TIME, type.number(0, MICROSECOND_DIGITS));
      case "timestamp", "timestamp without time zone", "datetime" ->
          fractional(TypeKind.TIMESTAMP, type.number(0, MICROSECOND_DIGITS));
      case "timestamp with time zone" -> DataType.TIMESTAMP_TZ;
      default ->
          type.name().startsWith("interval")
              ? DataType.INTERVAL
              : COMMON.getOrDefault(type.name(), DataType.VARCHAR);
    };
  }

  private static DataType fractional(TypeKind kind, int digits) {
    return new DataType(kind, Math.clamp(digits, 0, MICROSECOND_DIGITS), 0, null, null);
  }

  private static DataType postgres(Spelling type) {
    // The type of an extension is qualified if its schema is not in the search path.
    String name = type.name().substring(type.name().lastIndexOf('.') + 1);
    int dimension = type.number(0, 0);
    return switch (name) {
      case "vector" ->
          dimension < 1 ? DataType.OPEN_VECTOR : DataType.vector(dimension, VectorElement.FLOAT32);
      case "halfvec" ->
          dimension < 1 ? DataType.OPEN_HALFVEC : DataType.vector(dimension, VectorElement.FLOAT16);
      case "bit" -> DataType.VARBIT;
      case "numeric", "interval", "record" -> standard(type);
      default ->
          Arrays.stream(ExtendedKind.values())
              .filter(kind -> kind.typeName().equals(name))
              .map(DataType::of)
              .findAny()
              .orElseGet(() -> standard(type));
    };
  }

  private static DataType mysql(Spelling type) {
    String name = type.name().split(" ", 2)[0];
    boolean unsigned = type.name().contains(" unsigned");
    return switch (name) {
      case "tinyint" -> DataType.of(unsigned ? TypeKind.SMALLINT : TypeKind.TINYINT);
      case "smallint" -> DataType.of(unsigned ? TypeKind.INTEGER : TypeKind.SMALLINT);
      case "int" -> unsigned ? DataType.BIGINT : DataType.INTEGER;
      case "bigint" -> unsigned ? DataType.decimal(UNSIGNED_BIGINT_DIGITS, 0) : DataType.BIGINT;
      case "bit" ->
          type.number(0, 1) == 1 ? DataType.BOOLEAN : DataType.decimal(UNSIGNED_BIGINT_DIGITS, 0);
      case "float" -> DataType.of(TypeKind.REAL);
      // The source strips the padding of a CHAR.
      case "char" -> standard(new Spelling("varchar", type.numbers()));
      case "time" -> fractional(TypeKind.TIME, type.number(0, MYSQL_TIME_DIGITS));
      case "datetime" -> fractional(TypeKind.TIMESTAMP, type.number(0, MYSQL_TIME_DIGITS));
      case "timestamp" -> DataType.TIMESTAMP_TZ;
      default ->
          MYSQL_SHAPES.contains(name)
              ? DataType.VARBINARY
              : standard(new Spelling(name, type.numbers()));
    };
  }

  /** SQLite enforces no length or precision, and its integers and floats have 64 bits. */
  private static DataType sqlite(Spelling type) {
    String name = type.name();
    if (name.contains("int")) {
      return DataType.BIGINT;
    } else if (name.contains("real") || name.contains("floa") || name.contains("doub")) {
      return DataType.DOUBLE;
    }
    return standard(new Spelling(name, List.of()));
  }
}
