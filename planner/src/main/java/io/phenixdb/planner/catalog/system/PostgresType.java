package io.phenixdb.planner.catalog.system;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.RowType;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A built-in type as PostgreSQL's clients know it. Those that PostgreSQL has bear its OIDs; the
 * vectors have OIDs of their own below those of users' objects.
 */
public enum PostgresType {
  BOOL(16, 1000, 1, 'B', "boolean", DataType.BOOLEAN),
  BYTEA(17, 1001, -1, 'U', "bytea", DataType.VARBINARY),
  CHAR(18, 1002, 1, 'Z', "\"char\"", DataType.VARCHAR),
  NAME(19, 1003, 64, 'S', "name", DataType.VARCHAR),
  INT8(20, 1016, 8, 'N', "bigint", DataType.BIGINT),
  INT2(21, 1005, 2, 'N', "smallint", DataType.SMALLINT),
  /** An array that begins at 0. */
  INT2VECTOR(22, 1006, -1, 'A', "int2vector", DataType.array(DataType.SMALLINT)),
  INT4(23, 1007, 4, 'N', "integer", DataType.INTEGER),
  REGPROC(24, 1008, 4, 'N', "regproc", DataType.BIGINT),
  TEXT(25, 1009, -1, 'S', "text", DataType.VARCHAR),
  OID(26, 1028, 4, 'N', "oid", DataType.BIGINT),
  /** The identifier of a row, which is shown as a block and an offset. */
  TID(27, 1010, 6, 'U', "tid", DataType.BIGINT),
  XID(28, 1011, 4, 'U', "xid", DataType.BIGINT),
  XID8(5069, 271, 8, 'U', "xid8", DataType.BIGINT),
  /** An array that begins at 0. */
  OIDVECTOR(30, 1013, -1, 'A', "oidvector", DataType.array(DataType.BIGINT)),
  JSON(114, 199, -1, 'U', "json", DataType.JSON),
  /** An expression; here its SQL text. */
  PG_NODE_TREE(194, 0, -1, 'Z', "pg_node_tree", DataType.VARCHAR),
  FLOAT4(700, 1021, 4, 'N', "real", DataType.REAL),
  FLOAT8(701, 1022, 8, 'N', "double precision", DataType.DOUBLE),
  UNKNOWN(705, 0, -2, 'X', "unknown", DataType.VARCHAR),
  ACLITEM(1033, 1034, 12, 'U', "aclitem", DataType.VARCHAR),
  BPCHAR(1042, 1014, -1, 'S', "character", DataType.VARCHAR),
  VARCHAR(1043, 1015, -1, 'S', "character varying", DataType.VARCHAR),
  DATE(1082, 1182, 4, 'D', "date", DataType.DATE),
  TIME(1083, 1183, 8, 'D', "time without time zone", DataType.TIME),
  TIMESTAMP(1114, 1115, 8, 'D', "timestamp without time zone", DataType.TIMESTAMP),
  TIMESTAMPTZ(1184, 1185, 8, 'D', "timestamp with time zone", DataType.TIMESTAMP_TZ),
  INTERVAL(1186, 1187, 16, 'T', "interval", DataType.INTERVAL),
  /** A vector of bits. */
  BIT(1560, 1561, -1, 'V', "bit", DataType.VARCHAR),
  NUMERIC(1700, 1231, -1, 'N', "numeric", DataType.NUMERIC),
  REGPROCEDURE(2202, 2207, 4, 'N', "regprocedure", DataType.BIGINT),
  REGCLASS(2205, 2210, 4, 'N', "regclass", DataType.BIGINT),
  REGTYPE(2206, 2211, 4, 'N', "regtype", DataType.BIGINT),
  RECORD(2249, 2287, -1, 'P', "record", DataType.VARCHAR),
  VOID(2278, 0, 4, 'P', "void", DataType.VARCHAR),
  TRIGGER(2279, 0, 4, 'P', "trigger", DataType.VARCHAR),
  UUID(2950, 2951, 16, 'U', "uuid", DataType.UUID),
  JSONB(3802, 3807, -1, 'U', "jsonb", DataType.JSONB),
  REGNAMESPACE(4089, 4090, 4, 'N', "regnamespace", DataType.BIGINT),
  REGROLE(4096, 4097, 4, 'N', "regrole", DataType.BIGINT),
  VECTOR(16001, 16002, -1, 'U', "vector", DataType.OPEN_VECTOR),
  HALFVEC(16003, 16004, -1, 'U', "halfvec", DataType.OPEN_HALFVEC),
  SPARSEVEC(16005, 16006, -1, 'U', "sparsevec", DataType.SPARSEVEC),
  CITEXT(16007, 16008, -1, 'S', "citext", DataType.CITEXT),
  HSTORE(16009, 16010, -1, 'U', "hstore", DataType.HSTORE),
  CIDR(650, 651, -1, 'I', "cidr", DataType.CIDR),
  MACADDR(829, 1040, 6, 'U', "macaddr", DataType.MACADDR),
  INET(869, 1041, -1, 'I', "inet", DataType.INET),
  TIMETZ(1266, 1270, 12, 'D', "time with time zone", DataType.TIMETZ),
  VARBIT(1562, 1563, -1, 'V', "bit varying", DataType.VARBIT),
  TSVECTOR(3614, 3643, -1, 'U', "tsvector", DataType.TSVECTOR),
  TSQUERY(3615, 3645, -1, 'U', "tsquery", DataType.TSQUERY),
  INT4RANGE(3904, 3905, -1, 'R', "int4range", DataType.of(ExtendedKind.INT4RANGE)),
  NUMRANGE(3906, 3907, -1, 'R', "numrange", DataType.of(ExtendedKind.NUMRANGE)),
  TSRANGE(3908, 3909, -1, 'R', "tsrange", DataType.of(ExtendedKind.TSRANGE)),
  TSTZRANGE(3910, 3911, -1, 'R', "tstzrange", DataType.of(ExtendedKind.TSTZRANGE)),
  DATERANGE(3912, 3913, -1, 'R', "daterange", DataType.of(ExtendedKind.DATERANGE)),
  INT8RANGE(3926, 3927, -1, 'R', "int8range", DataType.of(ExtendedKind.INT8RANGE)),
  INT4MULTIRANGE(4451, 6150, -1, 'R', "int4multirange", DataType.of(ExtendedKind.INT4MULTIRANGE)),
  INT8MULTIRANGE(4536, 6157, -1, 'R', "int8multirange", DataType.of(ExtendedKind.INT8MULTIRANGE)),
  NUMMULTIRANGE(4532, 6151, -1, 'R', "nummultirange", DataType.of(ExtendedKind.NUMMULTIRANGE)),
  DATEMULTIRANGE(4535, 6155, -1, 'R', "datemultirange", DataType.of(ExtendedKind.DATEMULTIRANGE)),
  TSMULTIRANGE(4533, 6152, -1, 'R', "tsmultirange", DataType.of(ExtendedKind.TSMULTIRANGE)),
  TSTZMULTIRANGE(4534, 6153, -1, 'R', "tstzmultirange", DataType.of(ExtendedKind.TSTZMULTIRANGE)),
  LTREE(16011, 16012, -1, 'U', "ltree", DataType.LTREE),
  LQUERY(16013, 16014, -1, 'U', "lquery", DataType.LQUERY),
  LTXTQUERY(16015, 16016, -1, 'U', "ltxtquery", DataType.LTXTQUERY),
  REFCURSOR(1790, 2201, -1, 'U', "refcursor", DataType.REFCURSOR),
  PG_LSN(3220, 3221, 8, 'U', "pg_lsn", DataType.PG_LSN),
  XML(142, 143, -1, 'U', "xml", DataType.XML),
  MONEY(790, 791, 8, 'N', "money", DataType.MONEY),
  POINT(600, 1017, 16, 'G', "point", DataType.POINT),
  LINE(628, 629, 24, 'G', "line", DataType.LINE),
  LSEG(601, 1018, 32, 'G', "lseg", DataType.LSEG),
  BOX(603, 1020, 32, 'G', "box", DataType.BOX),
  PATH(602, 1019, -1, 'G', "path", DataType.PATH),
  POLYGON(604, 1027, -1, 'G', "polygon", DataType.POLYGON),
  CIRCLE(718, 719, 24, 'G', "circle", DataType.CIRCLE);

  /** The modifier of a type without parameters. */
  public static final int NO_MODIFIER = -1;

  /** What PostgreSQL adds to lengths in the modifiers of texts and numbers. */
  private static final int HEADER = 4;

  /** The scale of a number is a signed integer of 11 bits. */
  private static final int SCALE_MASK = 0x7ff;

  private static final Map<Long, PostgresType> BY_OID =
      Arrays.stream(values()).collect(Collectors.toMap(PostgresType::oid, Function.identity()));

  private static final Map<Long, PostgresType> BY_ARRAY_OID =
      Arrays.stream(values())
          .filter(type -> type.arrayOid != 0)
          .collect(Collectors.toMap(type -> (long) type.arrayOid, Function.identity()));
  private static final Map<String, PostgresType> BY_NAME =
      Arrays.stream(values())
          .collect(Collectors.toMap(PostgresType::typeName, Function.identity()));

  private final int oid;
  private final int arrayOid;
  private final int lengthBytes;
  private final char category;
  private final String sqlName;
  private final DataType columnType;

  PostgresType(
      int oid, int arrayOid, int lengthBytes, char category, String sqlName, DataType columnType) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.lengthBytes = lengthBytes;
    this.category = category;
    this.sqlName = sqlName;
    this.columnType = columnType;
  }

  /** The type of an OID, or null; arrays have none. */
  public static @Nullable PostgresType of(long oid) {
    return BY_OID.get(oid);
  }

  /** The type of a name such as {@code int4}, in lower case, or null. */
  public static @Nullable PostgresType named(String name) {
    return BY_NAME.get(name);
  }

  /** Whether PostgreSQL has this type only in an extension, and so not in pg_catalog. */
  public boolean isOfExtension() {
    return oid >= VECTOR.oid;
  }

  /** The built-in type whose arrays have an OID, or null. */
  public static @Nullable PostgresType elementOf(long arrayOid) {
    return BY_ARRAY_OID.get(arrayOid);
  }

  /** The type that values of one of ours have there; null for arrays and enumerations. */
  public static @Nullable PostgresType of(DataType type) {
    return switch (type.kind()) {
      case NULL -> TEXT;
      case BOOLEAN -> BOOL;
      case TINYINT, SMALLINT -> INT2;
      case INTEGER -> INT4;
      case BIGINT -> INT8;
      case REAL -> FLOAT4;
      case DOUBLE -> FLOAT8;
      case DECIMAL -> NUMERIC;
      case CHAR -> BPCHAR;
      case VARCHAR -> type.precision() == DataType.UNBOUNDED ? TEXT : VARCHAR;
      case VARBINARY -> BYTEA;
      case DATE -> DATE;
      case TIME -> TIME;
      case TIMESTAMP -> TIMESTAMP;
      case TIMESTAMP_TZ -> TIMESTAMPTZ;
      case INTERVAL_MONTH, INTERVAL_MICROS -> INTERVAL;
      case UUID -> UUID;
      case JSON -> type.equals(DataType.JSONB) ? JSONB : JSON;
      case VECTOR ->
          switch (java.util.Objects.requireNonNull(type.element())) {
            case FLOAT32, INT8 -> VECTOR;
            case FLOAT16 -> HALFVEC;
            case BINARY -> BIT;
          };
      case EXTENDED -> named(Objects.requireNonNull(type.extension()).typeName());
      case ARRAY, ENUM -> null;
    };
  }

  /** The OID that a type has as that of a column or parameter. */
  public static long oid(DataType type) {
    DataType component = type.component();
    if (component != null) {
      // Arrays of arrays have the type of a simple array.
      PostgresType element = of(component);
      return component.component() != null
          ? oid(component)
          : element == null || element.oid != oid(component)
              ? ObjectIds.arrayOf(oid(component))
              : element.arrayOid;
    }
    RowType row = type.row();
    if (row != null && row.id() != 0) {
      return ObjectIds.of(row.id());
    }
    PostgresType known = of(type);
    return known == null
        ? ObjectIds.of(java.util.Objects.requireNonNull(type.enumeration()).id())
        : known.oid;
  }

  /** What PostgreSQL calls atttypmod: the length, digits or dimension that a type has. */
  public static int modifier(DataType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR ->
          type.precision() == DataType.UNBOUNDED ? NO_MODIFIER : type.precision() + HEADER;
      case DECIMAL ->
          type.equals(DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 16))
              ? NO_MODIFIER
              : (type.precision() << 16 | type.scale()) + HEADER;
      case TIME, TIMESTAMP, TIMESTAMP_TZ -> type.precision() == 6 ? NO_MODIFIER : type.precision();
      case VECTOR -> type.precision();
      case EXTENDED -> extendedModifier(type);
      case ARRAY -> modifier(java.util.Objects.requireNonNull(type.component()));
      default -> NO_MODIFIER;
    };
  }

  private static int extendedModifier(DataType type) {
    if (type.is(ExtendedKind.INTERVAL)) {
      return IntervalModifier.of(type);
    }
    return type.is(ExtendedKind.NUMERIC) && type.precision() != DataType.UNBOUNDED
        ? (type.precision() << 16 | (type.scale() & SCALE_MASK)) + HEADER
        : type.precision();
  }

  /** The type with the parameters of a modifier, as {@code format_type} writes it. */
  public String text(int modifier) {
    if (modifier < 0) {
      return sqlName;
    }
    return switch (this) {
      case BPCHAR, VARCHAR -> sqlName + "(" + (modifier - HEADER) + ")";
      case NUMERIC -> {
        int digits = modifier - HEADER;
        yield sqlName + "(" + (digits >> 16) + "," + ((digits & SCALE_MASK) << 21 >> 21) + ")";
      }
      case INTERVAL -> sqlName + IntervalModifier.text(modifier);
      case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ -> {
        int end = sqlName.indexOf(' ');
        yield sqlName.substring(0, end) + "(" + modifier + ")" + sqlName.substring(end);
      }
      case BIT, VARBIT, VECTOR, HALFVEC, SPARSEVEC -> sqlName + "(" + modifier + ")";
      default -> sqlName;
    };
  }

  /** The most characters or bits that a modifier allows; null without a limit. */
  public @Nullable Integer maxLength(int modifier) {
    return modifier < 0
        ? null
        : switch (this) {
          case BPCHAR, VARCHAR -> modifier - HEADER;
          case BIT, VARBIT -> modifier;
          default -> null;
        };
  }

  /** The bits of an integer or a float, or the declared digits of a NUMERIC; else null. */
  public @Nullable Integer numericPrecision(int modifier) {
    return switch (this) {
      case INT2, INT4, INT8 -> lengthBytes * Byte.SIZE;
      case FLOAT4 -> Float.PRECISION;
      case FLOAT8 -> Double.PRECISION;
      case NUMERIC -> modifier < 0 ? null : (modifier - HEADER) >> 16;
      default -> null;
    };
  }

  /** The fractional digits of an integer or a NUMERIC that declares them; else null. */
  public @Nullable Integer numericScale(int modifier) {
    return switch (this) {
      case INT2, INT4, INT8 -> 0;
      case NUMERIC -> modifier < 0 ? null : (modifier - HEADER) & 0xffff;
      default -> null;
    };
  }

  /** The fractional digits of the seconds of a date, a time or an interval; else null. */
  public @Nullable Integer datetimePrecision(int modifier) {
    return switch (this) {
      case DATE -> 0;
      case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ, INTERVAL ->
          Math.min(modifier & 0xffff, DataType.TIMESTAMP.precision());
      default -> null;
    };
  }

  /** Its name in pg_type. */
  public String typeName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its name in SQL. */
  public String sqlName() {
    return sqlName;
  }

  public long oid() {
    return oid;
  }

  /** The type of arrays of it, or 0. */
  public long arrayOid() {
    return arrayOid;
  }

  /** Bytes of a value; negative for those that differ. */
  public int lengthBytes() {
    return lengthBytes;
  }

  /** The letter that pg_type groups it under. */
  public char category() {
    return category;
  }

  /** How columns of our system tables hold its values. */
  public DataType columnType() {
    return columnType;
  }

  /** Whether its values are numbers that identify an object or a row, and are shown as text. */
  public boolean isReference() {
    return switch (this) {
      case REGPROC, REGPROCEDURE, REGCLASS, REGTYPE, REGNAMESPACE, REGROLE, TID -> true;
      default -> false;
    };
  }
}
