package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import org.jspecify.annotations.Nullable;

/**
 * A type as information_schema describes it. Immutable.
 *
 * @param name what {@code data_type} says
 * @param length most characters, or null
 * @param precision digits of a number in the base {@code radix}, or null
 * @param datetimePrecision digits of fractions of seconds, or null
 * @param udtSchema of the type that values are of, or null
 */
record TypeWords(
    String name,
    @Nullable Integer length,
    @Nullable Integer precision,
    @Nullable Integer radix,
    @Nullable Integer scale,
    @Nullable Integer datetimePrecision,
    @Nullable String udtSchema,
    @Nullable String udtName) {

  private static final int MAX_OCTETS = 1 << 30;

  static TypeWords of(DataType type, Reading reading) {
    SchemaMember own =
        type.definedId() == 0 ? null : SchemaMember.of(reading.catalog(), type.definedId());
    if (own != null) {
      String schema = reading.schema(own.name().schema());
      return new TypeWords("USER-DEFINED", null, null, null, null, null, schema, own.name().name());
    }
    return postgres(type, reading);
  }

  /** The same with the name that a column was declared with, if any, in PostgreSQL's words. */
  TypeWords declaredAs(@Nullable String declared) {
    PostgresType type = declared == null ? null : PostgresType.named(declared);
    if (type == null || udtName == null) {
      return this;
    }
    boolean array = udtName.startsWith("_");
    return new TypeWords(
        array ? name : type.sqlName(),
        length,
        precision,
        radix,
        scale,
        datetimePrecision,
        udtSchema,
        (array ? "_" : "") + declared);
  }

  /** Sets the columns that describe a type; {@code udt} begins the names of the last three. */
  RowSink.Row describe(RowSink.Row row, String udt, Reading reading) {
    return row.set("data_type", name)
        .set("character_maximum_length", length)
        .set("character_octet_length", octets())
        .set("numeric_precision", precision)
        .set("numeric_precision_radix", radix)
        .set("numeric_scale", scale)
        .set("datetime_precision", datetimePrecision)
        .set(udt + "_catalog", udtName == null ? null : reading.database())
        .set(udt + "_schema", udtSchema)
        .set(udt + "_name", udtName);
  }

  /** Most bytes of a text; null for other types. */
  @Nullable Integer octets() {
    if (name.startsWith("bit")) {
      return null;
    }
    if (length != null) {
      return (int) Math.min(4L * length, MAX_OCTETS);
    }
    return name.equals("text") || name.equals("character varying") ? MAX_OCTETS : null;
  }

  /** A type in the signature of a routine, which has no length or precision. */
  static TypeWords ofSignature(String text, Reading reading) {
    long oid =
        reading
                    .execution()
                    .catalogCalls()
                    .call(CatalogFunction.OBJECT_OID, new Object[] {"regtype", text, true})
                instanceof Long found
            ? found
            : 0;
    PostgresType element = PostgresType.elementOf(oid);
    if (element != null) {
      return named("ARRAY", SystemTableDefinitions.PG_CATALOG, "_" + element.typeName());
    }
    if (PostgresType.of(oid) instanceof PostgresType known) {
      return named(known.sqlName(), SystemTableDefinitions.PG_CATALOG, known.typeName());
    }
    boolean array = ObjectIds.elementOf(oid) != 0;
    return SchemaMember.of(
                reading.catalog(), (array ? ObjectIds.elementOf(oid) : oid) - ObjectIds.FIRST_OWN)
            instanceof SchemaMember own
        ? named(
            array ? "ARRAY" : "USER-DEFINED",
            reading.schema(own.name().schema()),
            (array ? "_" : "") + own.name().name())
        : named(text, SystemTableDefinitions.PG_CATALOG, text);
  }

  private static TypeWords named(String name, String udtSchema, String udtName) {
    return new TypeWords(name, null, null, null, null, null, udtSchema, udtName);
  }

  private static @Nullable Integer datetimePrecision(DataType type) {
    return switch (type.kind()) {
      case DATE -> 0;
      case TIME, TIMESTAMP, TIMESTAMP_TZ -> type.precision();
      default -> null;
    };
  }

  private static TypeWords postgres(DataType type, Reading reading) {
    PostgresType known = PostgresType.of(type);
    if (known == null) {
      return new TypeWords(
          "ARRAY",
          null,
          null,
          null,
          null,
          null,
          schemaOfElements(type, reading),
          "_" + elements(type));
    }
    boolean ofExtension = known.oid() >= PostgresType.VECTOR.oid();
    boolean limited = type.precision() != DataType.UNBOUNDED;
    boolean decimal =
        known == PostgresType.NUMERIC && PostgresType.modifier(type) != PostgresType.NO_MODIFIER;
    @Nullable Integer bits =
        switch (known) {
          case INT2 -> 16;
          case INT4 -> 32;
          case INT8 -> 64;
          case FLOAT4 -> 24;
          case FLOAT8 -> 53;
          default -> null;
        };
    boolean whole =
        known == PostgresType.INT2 || known == PostgresType.INT4 || known == PostgresType.INT8;
    return new TypeWords(
        ofExtension ? "USER-DEFINED" : known.sqlName(),
        type.isCharacter()
            ? (limited ? type.precision() : null)
            : known.maxLength(PostgresType.modifier(type)),
        bits != null ? bits : decimal ? Integer.valueOf(type.precision()) : null,
        bits != null
            ? Integer.valueOf(2)
            : known == PostgresType.NUMERIC ? Integer.valueOf(10) : null,
        whole ? Integer.valueOf(0) : decimal ? Integer.valueOf(type.scale()) : null,
        known == PostgresType.INTERVAL || known == PostgresType.TIMETZ
            ? Integer.valueOf(6)
            : datetimePrecision(type),
        SystemTableDefinitions.PG_CATALOG,
        known.typeName());
  }

  private static String elements(DataType array) {
    DataType element = element(array);
    PostgresType known = PostgresType.of(element);
    EnumType enumeration = element.enumeration();
    return element.row() != null
        ? element.row().name()
        : known != null ? known.typeName() : enumeration == null ? "" : enumeration.name();
  }

  private static String schemaOfElements(DataType array, Reading reading) {
    long id = element(array).definedId();
    SchemaMember own = id == 0 ? null : SchemaMember.of(reading.catalog(), id);
    return own == null ? SystemTableDefinitions.PG_CATALOG : reading.schema(own.name().schema());
  }

  static DataType element(DataType array) {
    DataType component = array.component();
    return component == null ? array : element(component);
  }
}
