package io.phenixdb.server.postgres.type;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A type of PostgreSQL or of pgvector, by the OID that clients know. */
public enum WireType {
  BOOL(16, 1000, 1, DataType.BOOLEAN),
  BYTEA(17, 1001, -1, DataType.VARBINARY),
  CHAR(18, 1002, 1, DataType.VARCHAR),
  NAME(19, 1003, 64, DataType.VARCHAR),
  INT8(20, 1016, 8, DataType.BIGINT),
  INT2(21, 1005, 2, DataType.SMALLINT),
  INT4(23, 1007, 4, DataType.INTEGER),
  TEXT(25, 1009, -1, DataType.VARCHAR),
  OID(26, 1028, 4, DataType.BIGINT),
  JSON(114, 199, -1, DataType.JSON),
  FLOAT4(700, 1021, 4, DataType.REAL),
  FLOAT8(701, 1022, 8, DataType.DOUBLE),
  UNKNOWN(705, 0, -2, DataType.VARCHAR),
  BPCHAR(1042, 1014, -1, DataType.VARCHAR),
  VARCHAR(1043, 1015, -1, DataType.VARCHAR),
  DATE(1082, 1182, 4, DataType.DATE),
  TIME(1083, 1183, 8, DataType.TIME),
  TIMESTAMP(1114, 1115, 8, DataType.TIMESTAMP),
  TIMESTAMPTZ(1184, 1185, 8, DataType.TIMESTAMP_TZ),
  INTERVAL(1186, 1187, 16, DataType.INTERVAL),
  BIT(1560, 1561, -1, null),
  VARBIT(1562, 1563, -1, null),
  NUMERIC(1700, 1231, -1, DataType.decimal(38, 16)),
  UUID(2950, 2951, 16, DataType.UUID),
  JSONB(3802, 3807, -1, DataType.JSONB),
  VECTOR(16001, 16002, -1, null),
  HALFVEC(16003, 16004, -1, null),
  SPARSEVEC(16005, 16006, -1, null);

  private static final Map<Integer, WireType> BY_OID =
      Arrays.stream(values()).collect(Collectors.toMap(type -> type.oid, Function.identity()));

  private static final Map<Integer, WireType> BY_ARRAY =
      Arrays.stream(values())
          .filter(type -> type.arrayOid != 0)
          .collect(Collectors.toMap(type -> type.arrayOid, Function.identity()));

  private final int oid;
  private final int arrayOid;
  private final int lengthBytes;
  private final @Nullable DataType plain;

  WireType(int oid, int arrayOid, int lengthBytes, @Nullable DataType plain) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.lengthBytes = lengthBytes;
    this.plain = plain;
  }

  /** The type of an OID; null for one that is not known, and for arrays. */
  static @Nullable WireType of(int oid) {
    return BY_OID.get(oid);
  }

  /** The type of the elements of an array type; null for any other. */
  static @Nullable WireType elementOf(int oid) {
    return BY_ARRAY.get(oid);
  }

  /** The type that values of one of ours have; that of the elements for an array. */
  static WireType of(DataType type) {
    return switch (type.kind()) {
      case NULL, ENUM, EXTENDED -> TEXT;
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
      case ARRAY -> of(Objects.requireNonNull(type.component()));
      case VECTOR -> vector(Objects.requireNonNull(type.element()));
    };
  }

  private static WireType vector(VectorElement element) {
    return switch (element) {
      case FLOAT32, INT8 -> VECTOR;
      case FLOAT16 -> HALFVEC;
      case BINARY -> BIT;
    };
  }

  /** The OID of a column or parameter, as in pg_type. */
  public static int oid(DataType type) {
    return (int) PostgresType.oid(type);
  }

  /** Bytes that a value of a column takes; negative for those that differ. */
  public static int lengthBytes(DataType type) {
    if (type.extension() != null) {
      return Objects.requireNonNull(PostgresType.of(type)).lengthBytes();
    }
    return type.component() == null ? of(type).lengthBytes : -1;
  }

  /**
   * Our type for a parameter whose client has declared an OID.
   *
   * @return null where it says nothing that the statement does not know better
   */
  public static @Nullable DataType declared(int oid) {
    WireType element = elementOf(oid);
    if (element != null) {
      return element.plain == null ? null : DataType.array(element.plain);
    }
    WireType known = of(oid);
    if (known != null) {
      return known.plain;
    }
    PostgresType other = PostgresType.of(oid);
    return other != null
            && other.columnType().extension() != null
            && other.columnType().row() == null
        ? other.columnType()
        : null;
  }

  int oid() {
    return oid;
  }
}
