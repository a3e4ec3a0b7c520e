package io.phenixdb.jdbc.metadata;

import io.phenixdb.jdbc.value.ResultColumns;
import java.sql.Array;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Metadata about functions and procedures, from {@code pg_proc}. An instance serves one call. */
public final class RoutineCatalog {
  private static final long VOID_OID = 2278;
  private static final long RECORD_OID = 2249;
  private static final ResultColumns PROCEDURES =
      MetadataTable.columns(
          "PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME RESERVED1 RESERVED2 RESERVED3 REMARKS"
              + " PROCEDURE_TYPE:h SPECIFIC_NAME");
  private static final ResultColumns PROCEDURE_COLUMNS =
      MetadataTable.columns(
          "PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME COLUMN_NAME COLUMN_TYPE:h DATA_TYPE:i"
              + " TYPE_NAME PRECISION:i LENGTH:i SCALE:h RADIX:h NULLABLE:h REMARKS COLUMN_DEF"
              + " SQL_DATA_TYPE:i SQL_DATETIME_SUB:i CHAR_OCTET_LENGTH:i ORDINAL_POSITION:i"
              + " IS_NULLABLE SPECIFIC_NAME");
  private static final ResultColumns FUNCTION_COLUMNS =
      MetadataTable.columns(
          "FUNCTION_CAT FUNCTION_SCHEM FUNCTION_NAME COLUMN_NAME COLUMN_TYPE:h DATA_TYPE:i"
              + " TYPE_NAME PRECISION:i LENGTH:i SCALE:h RADIX:h NULLABLE:h REMARKS"
              + " CHAR_OCTET_LENGTH:i ORDINAL_POSITION:i IS_NULLABLE SPECIFIC_NAME");
  private final SystemCatalog catalog;
  private final SystemCatalog.Queries queries;
  private final TypeCatalog types;

  /**
   * A parameter. Its mode is a letter of {@code proargmodes}, {@code r} for the return value, or
   * {@code c} for a field of it.
   */
  private record Parameter(String name, char mode, long type, int position) {}

  private record Routine(
      String schema,
      String name,
      String specificName,
      @Nullable Object comment,
      boolean returnsSet,
      List<Parameter> parameters) {}

  public RoutineCatalog(SystemCatalog catalog, SystemCatalog.Queries queries, TypeCatalog types) {
    this.catalog = catalog;
    this.queries = queries;
    this.types = types;
  }

  private List<Routine> routines(
      boolean procedures,
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name)
      throws SQLException {
    NamePattern schemas = NamePattern.of(schema);
    NamePattern names = NamePattern.of(name);
    List<Routine> routines = new ArrayList<>();
    for (@Nullable Object[] row :
        queries.rows(
            "SELECT "
                + DefaultSchema.STORED_NAME
                + ", p.proname, p.oid, obj_description(p.oid, 'pg_proc'), p.proretset, p.prorettype,"
                + " array_to_string(coalesce(p.proallargtypes, p.proargtypes), ' '), p.proargmodes, p.proargnames"
                + " FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace"
                + " WHERE n.nspname <> 'pg_catalog' AND p.prokind "
                + (procedures ? "=" : "<>")
                + " 'p' AND "
                + names.condition("p.proname")
                + " ORDER BY 1, 2, 3")) {
      if (!catalog.otherCatalog(inCatalog) && schemas.matches(row[0]) && names.matches(row[1])) {
        routines.add(
            new Routine(
                String.valueOf(row[0]),
                String.valueOf(row[1]),
                row[1] + "_" + row[2],
                row[3],
                Boolean.TRUE.equals(row[4]),
                parameters(row)));
      }
    }
    return routines;
  }

  private List<Parameter> parameters(@Nullable Object[] row) throws SQLException {
    String oids = Objects.toString(row[6], "");
    Object[] modes = elements(row[7]);
    Object[] names = elements(row[8]);
    List<Parameter> parameters = new ArrayList<>();
    for (String oid : oids.isEmpty() ? new String[0] : oids.split(" ", -1)) {
      int i = parameters.size();
      parameters.add(
          new Parameter(
              i < names.length ? String.valueOf(names[i]) : "$" + (i + 1),
              i < modes.length ? modes[i].toString().charAt(0) : 'i',
              Long.parseLong(oid),
              i + 1));
    }
    long result = TypeCatalog.number(row[5]);
    if (result != VOID_OID
        && (parameters.stream().allMatch(each -> each.mode() == 'i' || each.mode() == 'v')
            || result != RECORD_OID)) {
      parameters.add(0, new Parameter("returnValue", 'r', result, 0));
    }
    return parameters;
  }

  private static Object[] elements(@Nullable Object value) throws SQLException {
    return value instanceof Array array ? (Object[]) array.getArray() : new Object[0];
  }

  /** {@code getProcedures}. */
  public MetadataTable procedures(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String name)
      throws SQLException {
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (Routine routine : routines(true, inCatalog, schema, name)) {
      rows.add(
          new @Nullable Object[] {
            catalog.name(),
            routine.schema(),
            routine.name(),
            null,
            null,
            null,
            routine.comment(),
            DatabaseMetaData.procedureReturnsResult,
            routine.specificName()
          });
    }
    return new MetadataTable(PROCEDURES, rows);
  }

  /** {@code getFunctions}: the built-in functions and those of users. */
  public MetadataTable functions(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String name)
      throws SQLException {
    MetadataTable builtIn = catalog.functions(inCatalog, schema, name);
    List<@Nullable Object[]> rows = new ArrayList<>(builtIn.rows());
    for (Routine routine : routines(false, inCatalog, schema, name)) {
      rows.add(
          new @Nullable Object[] {
            catalog.name(),
            routine.schema(),
            routine.name(),
            routine.comment(),
            routine.returnsSet()
                ? DatabaseMetaData.functionReturnsTable
                : DatabaseMetaData.functionNoTable,
            routine.specificName()
          });
    }
    return new MetadataTable(builtIn.columns(), MetadataTable.sorted(rows, 1, 2, 5));
  }

  /** {@code getProcedureColumns}. */
  public MetadataTable procedureColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name,
      @Nullable String column)
      throws SQLException {
    return columns(described(true, inCatalog, schema, name), NamePattern.of(column), true);
  }

  /** {@code getFunctionColumns}. */
  public MetadataTable functionColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name,
      @Nullable String column)
      throws SQLException {
    return columns(described(false, inCatalog, schema, name), NamePattern.of(column), false);
  }

  /** PostgreSQL's driver describes the columns of both kinds of routines in either call. */
  private List<Routine> described(
      boolean procedures,
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name)
      throws SQLException {
    List<Routine> routines = routines(procedures, inCatalog, schema, name);
    routines.addAll(routines(!procedures, inCatalog, schema, name));
    routines.sort(Comparator.comparing(Routine::schema).thenComparing(Routine::name));
    return routines;
  }

  private MetadataTable columns(List<Routine> routines, NamePattern names, boolean procedures)
      throws SQLException {
    ResultColumns columns = procedures ? PROCEDURE_COLUMNS : FUNCTION_COLUMNS;
    int width = columns.types().size();
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (Routine routine : routines) {
      for (Parameter parameter : withResultColumns(routine)) {
        if (names.matches(parameter.name())) {
          TypeCatalog.Described type = types.describe(parameter.type(), -1);
          @Nullable Object[] row =
              Arrays.copyOf(
                  new @Nullable Object[] {
                    catalog.name(),
                    routine.schema(),
                    routine.name(),
                    parameter.name(),
                    columnType(parameter.mode(), procedures),
                    type.jdbcType(),
                    type.name(),
                    type.precision(),
                    null,
                    type.scale(),
                    10,
                    DatabaseMetaData.procedureNullableUnknown
                  },
                  width);
          // Both results end with the same three columns.
          row[width - 3] = parameter.position();
          row[width - 2] = "";
          row[width - 1] = routine.specificName();
          rows.add(row);
        }
      }
    }
    return new MetadataTable(columns, rows);
  }

  /** A composite result is described by its fields, after the parameters. */
  private List<Parameter> withResultColumns(Routine routine) throws SQLException {
    List<Parameter> all = new ArrayList<>(routine.parameters());
    Map<String, Long> fields =
        !all.isEmpty() && all.get(0).mode() == 'r' ? types.fields(all.get(0).type()) : Map.of();
    if (!fields.isEmpty()) {
      all.remove(0);
    }
    int before = all.size();
    fields.forEach(
        (name, type) -> all.add(new Parameter(name, 'c', type, all.size() - before + 1)));
    return all;
  }

  private static int columnType(char mode, boolean procedure) {
    return switch (mode) {
      case 'o' ->
          procedure ? DatabaseMetaData.procedureColumnOut : DatabaseMetaData.functionColumnOut;
      case 'b' -> DatabaseMetaData.functionColumnInOut;
      case 'c' ->
          procedure
              ? DatabaseMetaData.procedureColumnResult
              : DatabaseMetaData.functionColumnResult;
      case 't' ->
          procedure
              ? DatabaseMetaData.procedureColumnReturn
              : DatabaseMetaData.functionColumnResult;
      case 'r' ->
          procedure ? DatabaseMetaData.procedureColumnReturn : DatabaseMetaData.functionReturn;
      default -> DatabaseMetaData.functionColumnIn;
    };
  }
}
