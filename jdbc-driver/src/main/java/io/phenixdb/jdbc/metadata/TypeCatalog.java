package io.phenixdb.jdbc.metadata;

import io.phenixdb.jdbc.value.PgType;
import io.phenixdb.jdbc.value.ReportedTypes;
import io.phenixdb.jdbc.value.ResultColumns;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Metadata about domains, composite types and PostgreSQL's types, from {@code pg_catalog}. An
 * instance serves one call.
 */
public final class TypeCatalog {
  private static final ResultColumns USER_TYPES =
      MetadataTable.columns(
          "TYPE_CAT TYPE_SCHEM TYPE_NAME CLASS_NAME DATA_TYPE:i REMARKS BASE_TYPE:h");
  private static final ResultColumns ATTRIBUTES =
      MetadataTable.columns(
          "TYPE_CAT TYPE_SCHEM TYPE_NAME ATTR_NAME DATA_TYPE:i ATTR_TYPE_NAME ATTR_SIZE:i"
              + " DECIMAL_DIGITS:i NUM_PREC_RADIX:i NULLABLE:i REMARKS ATTR_DEF SQL_DATA_TYPE:i"
              + " SQL_DATETIME_SUB:i CHAR_OCTET_LENGTH:i ORDINAL_POSITION:i IS_NULLABLE SCOPE_CATALOG"
              + " SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE:h");
  private static final int SINGLE_READS = 8;

  private final SystemCatalog catalog;
  private final SystemCatalog.Queries queries;
  private final ReportedTypes reported;

  /** Name, typtype, element type, base type and modifier, by OID. */
  private final Map<Long, @Nullable Object[]> types = new HashMap<>();

  private int reads;

  public TypeCatalog(SystemCatalog catalog, SystemCatalog.Queries queries, ReportedTypes reported) {
    this.catalog = catalog;
    this.queries = queries;
    this.reported = reported;
  }

  static long number(@Nullable Object value) {
    return ((Number) Objects.requireNonNull(value)).longValue();
  }

  private void load(String condition) throws SQLException {
    for (@Nullable Object[] row :
        queries.rows(
            "SELECT typname, typtype, CASE WHEN typcategory = 'A' THEN typelem ELSE 0 END, typbasetype, typtypmod, t.oid,"
                + " CASE WHEN nspname <> ALL (current_schemas(true)) THEN nspname END, typnotnull, nspname"
                + " FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = typnamespace WHERE "
                + condition)) {
      types.put(number(row[5]), row);
      if ("pg_catalog".equals(row[8])) {
        catalog.builtInTypes.put(number(row[5]), row);
      }
    }
  }

  /** Each table has a type, so all of them are read only once several have been needed. */
  private @Nullable Object @Nullable [] row(long oid) throws SQLException {
    if (catalog.builtInTypes.containsKey(oid)) {
      return catalog.builtInTypes.get(oid);
    }
    if (!types.containsKey(oid)) {
      load(reads++ < SINGLE_READS ? "t.oid = " + oid : "TRUE");
    }
    return types.get(oid);
  }

  private PgType type(long oid, int modifier, boolean base) throws SQLException {
    @Nullable Object[] row = row(oid);
    if (row == null) {
      return PgType.named("unknown");
    }
    if (base && number(row[3]) != 0) {
      return type(number(row[3]), (int) number(row[4]), true);
    }
    if (number(row[2]) != 0 && String.valueOf(row[0]).startsWith("_")) {
      PgType element = type(number(row[2]), modifier, base);
      return new PgType(element.element(), element.category(), element.modifier(), true);
    }
    return new PgType(String.valueOf(row[0]), String.valueOf(row[1]).charAt(0), modifier, false);
  }

  /** A type as the connection reports it. */
  record Described(int jdbcType, String name, int precision, int scale) {}

  Described describe(long oid, int modifier) throws SQLException {
    PgType base = type(oid, modifier, true);
    PgType own = type(oid, modifier, false);
    @Nullable Object[] row = row(oid);
    Object hiddenSchema = row == null ? null : row[6];
    String simple = row == null ? own.name() : String.valueOf(row[0]);
    String name = hiddenSchema == null ? simple : "\"%s\".\"%s\"".formatted(hiddenSchema, simple);
    return new Described(reported.jdbcType(own.jdbcType()), name, base.precision(), base.scale());
  }

  /** The JDBC type under a domain; null for other types. */
  private @Nullable Integer sourceType(long oid) throws SQLException {
    @Nullable Object[] row = row(oid);
    return row == null || number(row[3]) == 0 ? null : describe(number(row[3]), -1).jdbcType();
  }

  /** {@code getUDTs}. As in PostgreSQL's driver, the row types of tables count. */
  public MetadataTable userTypes(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name,
      int @Nullable [] wanted)
      throws SQLException {
    NamePattern schemas = NamePattern.of(schema);
    NamePattern names = NamePattern.of(name);
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (@Nullable Object[] row :
        queries.rows(
            "SELECT "
                + DefaultSchema.STORED_NAME
                + ", t.typname, t.oid, obj_description(t.oid, 'pg_type') FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace"
                + " WHERE t.typtype IN ('c', 'd')"
                + " AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'sys') AND "
                + names.condition("t.typname"))) {
      Integer source = sourceType(number(row[2]));
      int type = source == null ? Types.STRUCT : Types.DISTINCT;
      if (!catalog.otherCatalog(inCatalog)
          && schemas.matches(row[0])
          && names.matches(row[1])
          && (wanted == null || Arrays.stream(wanted).anyMatch(each -> each == type))) {
        rows.add(
            new @Nullable Object[] {catalog.name(), row[0], row[1], null, type, row[3], source});
      }
    }
    return new MetadataTable(USER_TYPES, MetadataTable.sorted(rows, 4, 1, 2));
  }

  /**
   * Schema, relation, name, type, modifier, position, NOT NULL and default of the attributes of
   * some relations {@code c}.
   */
  private List<@Nullable Object[]> attributesWhere(String condition) throws SQLException {
    return queries.rows(
        "SELECT "
            + DefaultSchema.STORED_NAME
            + ", c.relname, a.attname, a.atttypid, a.atttypmod, a.attnum, a.attnotnull,"
            + " pg_get_expr(d.adbin, d.adrelid) FROM pg_catalog.pg_class c"
            + " JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
            + " JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid"
            + " LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum WHERE a.attnum > 0 AND "
            + condition);
  }

  /** {@code getAttributes}. */
  public MetadataTable attributes(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String type,
      @Nullable String attribute)
      throws SQLException {
    NamePattern schemas = NamePattern.of(schema);
    NamePattern owners = NamePattern.of(type);
    NamePattern names = NamePattern.of(attribute);
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (@Nullable Object[] row :
        attributesWhere("c.relkind = 'c' AND " + owners.condition("c.relname"))) {
      if (!catalog.otherCatalog(inCatalog)
          && schemas.matches(row[0])
          && owners.matches(row[1])
          && names.matches(row[2])) {
        Described own = describe(number(row[3]), (int) number(row[4]));
        rows.add(
            new @Nullable Object[] {
              catalog.name(),
              row[0],
              row[1],
              row[2],
              own.jdbcType(),
              own.name(),
              own.precision(),
              own.scale(),
              10,
              DatabaseMetaData.attributeNullable,
              null,
              null,
              null,
              null,
              null,
              row[5],
              "YES",
              null,
              null,
              null,
              sourceType(number(row[3]))
            });
      }
    }
    return new MetadataTable(ATTRIBUTES, MetadataTable.sorted(rows, 1, 2, 15));
  }

  /** {@code getColumns}. */
  public MetadataTable columns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      @Nullable String column)
      throws SQLException {
    MetadataTable columns = catalog.columns(inCatalog, schema, table, column);

    Map<List<@Nullable Object>, @Nullable Object[]> byName = new HashMap<>();
    for (@Nullable Object[] row : columns.rows()) {
      byName.put(Arrays.asList(row[1], row[2], row[3]), row);
    }
    for (@Nullable Object[] attribute :
        attributesWhere(NamePattern.of(table).condition("c.relname"))) {
      @Nullable Object[] row = byName.get(Arrays.asList(attribute[0], attribute[1], attribute[2]));
      if (row != null) {
        long oid = number(attribute[3]);
        Described own = describe(oid, (int) number(attribute[4]));
        row[4] = own.jdbcType();
        boolean serial = String.valueOf(attribute[7]).contains("nextval(");
        boolean required = Boolean.TRUE.equals(attribute[6]) || isNotNullDomain(oid);
        row[5] = serial ? type(oid, -1, false).serialName() : own.name();
        row[6] = own.precision();
        row[8] = own.jdbcType() == Types.NUMERIC && own.precision() == 0 ? null : own.scale();
        row[9] = Set.of("bit", "varbit").contains(own.name()) ? 2 : 10;
        row[10] = required ? DatabaseMetaData.columnNoNulls : DatabaseMetaData.columnNullable;
        row[12] = attribute[7];
        row[15] =
            own.jdbcType() == Types.VARCHAR || own.jdbcType() == Types.CHAR
                ? own.precision()
                : null;
        row[17] = required ? "NO" : "YES";
        row[21] = sourceType(oid);
        row[22] = serial ? "YES" : row[22];
      }
    }
    return columns;
  }

  private boolean isNotNullDomain(long oid) throws SQLException {
    @Nullable Object[] row = row(oid);
    return row != null && Boolean.TRUE.equals(row[7]);
  }

  /**
   * The types of the fields of a composite type by their names, in order; none for another type.
   */
  Map<String, Long> fields(long oid) throws SQLException {
    Map<String, Long> fields = new LinkedHashMap<>();
    if (type(oid, -1, false).category() == 'c') {
      for (@Nullable Object[] row : attributesWhere("c.reltype = " + oid + " ORDER BY a.attnum")) {
        fields.put(String.valueOf(row[2]), number(row[3]));
      }
    }
    return fields;
  }

  /** {@code getTypeInfo}. */
  public MetadataTable typeInfo() throws SQLException {

    List<@Nullable Object[]> rows = new ArrayList<>();
    load("TRUE");
    for (long oid : new TreeSet<>(types.keySet())) {
      PgType type = type(oid, -1, false);
      boolean number = type.isSigned() && !type.array();
      String quote = number ? null : "'";
      boolean decimal = type.jdbcType() == Types.NUMERIC;
      for (String name : new LinkedHashSet<>(List.of(type.name(), type.serialName()))) {
        rows.add(
            new @Nullable Object[] {
              name,
              reported.jdbcType(type.jdbcType()),
              decimal ? 1000 : type.precision(),
              quote,
              quote,
              null,
              DatabaseMetaData.typeNullable,
              !number,
              DatabaseMetaData.typeSearchable,
              !number,
              false,
              !name.equals(type.name()),
              null,
              0,
              decimal ? 1000 : 0,
              null,
              null,
              10
            });
      }
    }
    return new MetadataTable(SystemCatalog.TYPE_INFO, MetadataTable.sorted(rows, 1));
  }
}
