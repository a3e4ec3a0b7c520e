package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import org.apache.calcite.sql.SqlDialect;
import org.apache.calcite.sql.dialect.H2SqlDialect;
import org.apache.calcite.sql.dialect.MysqlSqlDialect;
import org.apache.calcite.sql.dialect.PostgresqlSqlDialect;
import org.apache.calcite.sql.dialect.SqliteSqlDialect;
import org.jspecify.annotations.Nullable;

/**
 * The allow-list of pushdown: what a source computes with the same result as PhenixDB, and the SQL
 * that makes it do so. Templates have {@code %s} for their operand; null means that it must not be
 * pushed down.
 */
record Capabilities(SourceDialect dialect) {
  /** MySQL sorts by the first {@code max_sort_length} = 1,024 bytes; a character has up to four. */
  private static final int MYSQL_SORTED_CHARACTERS = 255;

  /** Digits of a decimal's fraction that MySQL computes with. */
  private static final int MYSQL_SCALE = 30;

  private static final String SAME = "%s";

  /** SQLite takes a quoted name for a string if no column has it, unless the name is qualified. */
  private static final SqlDialect QUALIFYING_SQLITE =
      new SqliteSqlDialect(SqliteSqlDialect.DEFAULT_CONTEXT) {
        @Override
        public boolean hasImplicitTableAlias() {
          return false;
        }
      };

  static boolean isExact(DataType type) {
    return Casts.isInteger(type) || type.kind() == TypeKind.DECIMAL;
  }

  private static boolean isExactOrNumeric(DataType type) {
    return isExact(type) || type.is(ExtendedKind.NUMERIC);
  }

  private boolean isPostgresLike() {
    return dialect == SourceDialect.POSTGRESQL || dialect == SourceDialect.PHENIXDB;
  }

  /** Whether the source's values of a column are those of the type that it is declared with. */
  boolean compares(SourceColumn column, DataType declared) {
    DataType actual = column.type();
    boolean sameValues =
        isExactOrNumeric(actual) ? isExactOrNumeric(declared) : actual.kind() == declared.kind();
    return column.comparable() && sameValues && knows(declared);
  }

  /** Whether the source compares values of a type, given {@link #equality} and {@link #order}. */
  boolean knows(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, VARCHAR -> dialect != SourceDialect.OTHER;
      case DECIMAL ->
          dialect != SourceDialect.OTHER
              && dialect != SourceDialect.SQLITE
              && type.scale() <= MYSQL_SCALE;
      case DATE, TIMESTAMP, TIMESTAMP_TZ ->
          dialect != SourceDialect.OTHER && dialect != SourceDialect.SQLITE;
      case BOOLEAN -> isPostgresLike() || dialect == SourceDialect.H2;
      // The others lack NaN, or order UUIDs in another way.
      case REAL, DOUBLE, UUID, TIME -> isPostgresLike();
      default -> type.is(ExtendedKind.NUMERIC) && isPostgresLike();
    };
  }

  /** The form of a value in which the source tests for equality as PhenixDB does. */
  String equality(DataType type) {
    if (type.kind() != TypeKind.VARCHAR) {
      return SAME;
    }
    return switch (dialect) {
      case MYSQL -> "CAST(%s AS BINARY)"; // Collations ignore case and trailing blanks.
      case SQLITE -> "%s COLLATE BINARY";
      case POSTGRESQL, H2, PHENIXDB, OTHER -> SAME;
    };
  }

  /** The form of a value that the source orders as PhenixDB does: texts by their code points. */
  @Nullable String order(DataType type) {
    if (type.kind() != TypeKind.VARCHAR) {
      return SAME;
    }
    return switch (dialect) {
      case POSTGRESQL, PHENIXDB -> "%s COLLATE \"C\"";
      case MYSQL, SQLITE -> equality(type);
      case H2, OTHER -> null; // H2 orders by UTF-16 units.
    };
  }

  /** Whether ORDER BY and GROUP BY look at all of a value. */
  boolean sortsWhole(Term term) {
    if (dialect != SourceDialect.MYSQL || term.type().kind() != TypeKind.VARCHAR) {
      return true;
    }
    int length = term.column() == null ? DataType.UNBOUNDED : term.column().type().precision();
    return length != DataType.UNBOUNDED && length <= MYSQL_SORTED_CHARACTERS;
  }

  /** Whether the plain form of an equality is tested too, so that the source can use an index. */
  boolean repeatsEquality(DataType type) {
    return dialect == SourceDialect.MYSQL && type.kind() == TypeKind.VARCHAR;
  }

  /** {@code text LIKE pattern}, for a pattern without an escape character. */
  @Nullable String like(String pattern) {
    return switch (dialect) {
      case POSTGRESQL, PHENIXDB -> "%s LIKE %s";
      case MYSQL -> "%s LIKE %s COLLATE utf8mb4_bin";
      case H2 -> pattern.contains("_") ? null : "%s LIKE %s"; // Its _ matches a UTF-16 unit.
      case SQLITE, OTHER -> null; // SQLite's LIKE ignores case.
    };
  }

  /** Whether IS NULL is true for NULL alone. In MySQL it can be true for a zero date. */
  boolean testsNull(Term term) {
    SourceColumn column = term.column();
    DataType type = column == null ? term.type() : column.type();
    return switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> dialect != SourceDialect.MYSQL;
      // A row whose fields are all NULL is NULL; its type is unknown here, and read as a text.
      case VARCHAR -> term.comparable() || !isPostgresLike();
      default -> true;
    };
  }

  /** A parameter of a type that the source {@link #knows}. */
  String parameter(DataType type) {
    if (dialect == SourceDialect.MYSQL) {
      return switch (type.kind()) {
        case DATE -> "CAST(%s AS DATE)";
        case TIMESTAMP, TIMESTAMP_TZ -> "CAST(%s AS DATETIME(6))"; // The session is in UTC.
        default -> SAME;
      };
    }
    String name =
        switch (type.kind()) {
          case TINYINT, SMALLINT, INTEGER, BIGINT -> "BIGINT";
          case VARCHAR -> "VARCHAR";
          case DOUBLE -> "DOUBLE PRECISION";
          case TIME -> "TIME(6)";
          case TIMESTAMP -> "TIMESTAMP(6)";
          case TIMESTAMP_TZ -> "TIMESTAMP(6) WITH TIME ZONE";
          case EXTENDED -> "NUMERIC";
          default -> type.toString();
        };
    return dialect == SourceDialect.SQLITE ? SAME : "CAST(%s AS " + name + ")";
  }

  /**
   * The form of an operand of +, - or * with an integer result. Other sources compute in 64 bits or
   * in floats, and so miss an overflow.
   */
  @Nullable String integerOperand(DataType result) {
    boolean checked = isPostgresLike() || dialect == SourceDialect.H2;
    return checked && (result.kind() == TypeKind.INTEGER || result.kind() == TypeKind.BIGINT)
        ? "CAST(%s AS " + result + ")"
        : null;
  }

  /** Whether +, - and * of decimals are exact for a result of a type. */
  boolean computesDecimals(DataType result) {
    return knows(result) && result.precision() < DataType.MAX_DECIMAL_PRECISION;
  }

  /** Whether SUM is exact. That of floats depends on the order of rows; SQLite's overflows. */
  boolean sums(DataType type) {
    return isExact(type) && (dialect != SourceDialect.SQLITE || type.kind() != TypeKind.BIGINT);
  }

  /** Whether MIN and MAX exist for a type. */
  boolean hasExtremes(DataType type) {
    return type.kind() != TypeKind.BOOLEAN && type.kind() != TypeKind.UUID;
  }

  /** The form in which a column is read, where the driver would change or lose some values. */
  String read(SourceColumn column) {
    TypeKind kind = column.type().kind();
    return switch (dialect) {
      case MYSQL ->
          switch (kind) {
            case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ ->
                "CAST(%s AS CHAR)"; // A zero date is read as NULL.
            case REAL -> "%s + 0e0"; // A FLOAT is sent with six digits.
            default ->
                column.typeName().equals("bit") || column.typeName().equals("year")
                    ? "%s + 0"
                    : SAME;
          };
      case PHENIXDB ->
          Casts.isInteger(column.type()) || (kind == TypeKind.VARCHAR && column.comparable())
              ? SAME
              : "CAST(%s AS VARCHAR)";
      case POSTGRESQL, SQLITE, H2, OTHER -> SAME;
    };
  }

  /** Whether rows must be locked when they are read for a change, or an update may be lost. */
  boolean locksForUpdate() {
    return dialect == SourceDialect.MYSQL;
  }

  /** Calcite's writer of the source's SQL. */
  SqlDialect sql() {
    return switch (dialect) {
      case POSTGRESQL, PHENIXDB, OTHER -> PostgresqlSqlDialect.DEFAULT;
      case MYSQL -> MysqlSqlDialect.DEFAULT;
      case SQLITE -> QUALIFYING_SQLITE;
      case H2 -> H2SqlDialect.DEFAULT;
    };
  }
}
