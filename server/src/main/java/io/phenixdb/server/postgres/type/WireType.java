package io.phenixdb.server.postgres.type;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A type of PostgreSQL or of pgvector, by the OID that clients know. */
public enum WireType {
  BOOL(16, 1000, DataType.BOOLEAN),
  BYTEA(17, 1001, DataType.VARBINARY),
  CHAR(18, 1002, DataType.VARCHAR),
  NAME(19, 1003, DataType.VARCHAR),
  INT8(20, 1016, DataType.BIGINT),
  INT2(21, 1005, DataType.SMALLINT),
  INT4(23, 1007, DataType.INTEGER),
  TEXT(25, 1009, DataType.VARCHAR),
  OID(26, 1028, DataType.BIGINT),
  JSON(114, 199, DataType.JSON),
  FLOAT4(700, 1021, DataType.REAL),
  FLOAT8(701, 1022, DataType.DOUBLE),
  UNKNOWN(705, 0, DataType.VARCHAR),
  BPCHAR(1042, 1014, DataType.VARCHAR),
  VARCHAR(1043, 1015, DataType.VARCHAR),
  DATE(1082, 1182, DataType.DATE),
  TIME(1083, 1183, DataType.TIME),
  TIMESTAMP(1114, 1115, DataType.TIMESTAMP),
  TIMESTAMPTZ(1184, 1185, DataType.TIMESTAMP_TZ),
  INTERVAL(1186, 1187, DataType.INTERVAL),
  BIT(1560, 1561, null),
  VARBIT(1562, 1563, null),
  NUMERIC(1700, 1231, DataType.decimal(38, 16)),
  UUID(2950, 2951, DataType.UUID),
  JSONB(3802, 3807, DataType.JSONB),
  VECTOR(16001, 16002, null),
  HALFVEC(16003, 16004, null),
  SPARSEVEC(16005, 16006, null);

  private static final Map<Integer, WireType> BY_OID =
      Arrays.stream(values()).collect(Collectors.toMap(type -> type.oid, Function.identity()));

  private static final Map<Integer, WireType> BY_ARRAY =
      Arrays.stream(values())
          .filter(type -> type.arrayOid != 0)
          .collect(Collectors.toMap(type -> type.arrayOid, Function.identity()));

  private final int oid;
  private final int arrayOid;
  private final @Nullable DataType plain;

  WireType(int oid, int arrayOid, @Nullable DataType plain) {
    this.oid = oid;
    this.arrayOid = arrayOid;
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

  /** The OID of a column or parameter, as in pg_type. */
  public static int oid(DataType type) {
    return (int) PostgresType.oid(type);
  }

  /** Bytes that a value of a column takes; negative for those that differ. */
  public static int lengthBytes(DataType type) {
    return PostgresType.of(type) instanceof PostgresType known ? known.lengthBytes() : -1;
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
