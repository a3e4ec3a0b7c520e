package io.phenixdb.arrow.flight;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.phenixdb.arrow.format.ArrowTypes;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.jdbc.metadata.MetadataTable;
import io.phenixdb.jdbc.metadata.SystemCatalog;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.arrow.flight.FlightProducer.ServerStreamListener;
import org.apache.arrow.flight.sql.FlightSqlProducer.Schemas;
import org.apache.arrow.flight.sql.FlightSqlUtils;
import org.apache.arrow.flight.sql.SqlInfoBuilder;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetCatalogs;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetCrossReference;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetDbSchemas;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetExportedKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetImportedKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetPrimaryKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetTableTypes;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetTables;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetXdbcTypeInfo;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Answers Flight SQL's metadata commands from the same queries as the JDBC driver. Confined to one
 * call.
 */
final class CatalogMetadata {
  private final FlightSession session;
  private final SystemCatalog catalog;

  /** The rows of a command, in the order of its schema. */
  private interface Rows {
    List<@Nullable Object[]> read() throws SQLException;
  }

  /** The schema and the rows that answer a command. */
  record Answer(Schema schema, Rows rows) {}

  CatalogMetadata(FlightSession session) {
    this.session = session;
    this.catalog = new SystemCatalog(this::query, session.database().name());
  }

  /** The answer to a command, or null if it is no catalog command. */
  @Nullable Answer answer(Any command) {
    if (command.is(CommandGetCatalogs.class)) {
      return new Answer(Schemas.GET_CATALOGS_SCHEMA, () -> catalog.catalogs().rows());
    } else if (command.is(CommandGetTableTypes.class)) {
      return new Answer(Schemas.GET_TABLE_TYPES_SCHEMA, () -> catalog.tableTypes().rows());
    } else if (unpack(command, CommandGetDbSchemas.class) instanceof CommandGetDbSchemas get) {
      return new Answer(
          Schemas.GET_SCHEMAS_SCHEMA,
          () ->
              pick(
                  catalog.schemas(
                      get.getCatalog(),
                      given(get.hasDbSchemaFilterPattern(), get.getDbSchemaFilterPattern())),
                  1,
                  0));
    } else if (unpack(command, CommandGetTables.class) instanceof CommandGetTables get) {
      return new Answer(
          get.getIncludeSchema() ? Schemas.GET_TABLES_SCHEMA : Schemas.GET_TABLES_SCHEMA_NO_SCHEMA,
          () -> tables(get));
    } else if (unpack(command, CommandGetPrimaryKeys.class) instanceof CommandGetPrimaryKeys get) {
      return new Answer(
          Schemas.GET_PRIMARY_KEYS_SCHEMA,
          () ->
              catalog
                  .primaryKeys(
                      get.getCatalog(), given(get.hasDbSchema(), get.getDbSchema()), get.getTable())
                  .rows());
    } else if (unpack(command, CommandGetImportedKeys.class)
        instanceof CommandGetImportedKeys get) {
      return keys(() ->
          catalog
              .foreignKeys(
                  get.getCatalog(),
                  null,
                  null,
                  given(get.hasDbSchema(), get.getDbSchema()),
                  get.getTable(),
                  true)
              .rows());
    } else if (unpack(command, CommandGetExportedKeys.class)
        instanceof CommandGetExportedKeys get) {
      return keys(() ->
          catalog
              .foreignKeys(
                  get.getCatalog(),
                  given(get.hasDbSchema(), get.getDbSchema()),
                  get.getTable(),
                  null,
                  null,
                  false)
              .rows());
    } else if (unpack(command, CommandGetCrossReference.class)
        instanceof CommandGetCrossReference get) {
      return keys(() ->
          catalog
              .foreignKeys(
                  get.getPkCatalog(),
                  given(get.hasPkDbSchema(), get.getPkDbSchema()),
                  get.getPkTable(),
                  given(get.hasFkDbSchema(), get.getFkDbSchema()),
                  get.getFkTable(),
                  true)
              .rows());
    } else if (unpack(command, CommandGetXdbcTypeInfo.class)
        instanceof CommandGetXdbcTypeInfo get) {
      return new Answer(
          Schemas.GET_TYPE_INFO_SCHEMA,
          () ->
              pick(
                      catalog.typeInfo(),
                      0,
                      1,
                      2,
                      3,
                      4,
                      5,
                      6,
                      7,
                      8,
                      9,
                      10,
                      11,
                      12,
                      13,
                      14,
                      1,
                      16,
                      17,
                      16)
                  .stream()
                  .filter(row ->
                      !get.hasDataType()
                          || (row[1] instanceof Number type
                              && type.intValue() == get.getDataType()))
                  .toList());
    }
    return null;
  }

  /** What the server supports, for GetSqlInfo. */
  SqlInfoBuilder serverInfo() throws SQLException {
    return ServerInfo.of(catalog);
  }

  private static <T extends Message> @Nullable T unpack(Any command, Class<T> type) {
    return command.is(type) ? FlightSqlUtils.unpackOrThrow(command, type) : null;
  }

  /** An absent filter matches everything. An empty one matches objects without a schema. */
  private static @Nullable String given(boolean present, String filter) {
    return present ? filter : null;
  }

  private static Answer keys(Rows keys) {
    return new Answer(
        Schemas.GET_IMPORTED_KEYS_SCHEMA,
        () -> pick(keys.read(), 0, 1, 2, 3, 4, 5, 6, 7, 8, 11, 12, 9, 10));
  }

  private static List<@Nullable Object[]> pick(MetadataTable table, int... columns) {
    return pick(table.rows(), columns);
  }

  private static List<@Nullable Object[]> pick(List<@Nullable Object[]> rows, int... columns) {
    List<@Nullable Object[]> picked = new ArrayList<>();
    rows.forEach(
        row -> picked.add(Arrays.stream(columns).mapToObj(column -> row[column]).toArray()));
    return picked;
  }

  private List<@Nullable Object[]> tables(CommandGetTables get) throws SQLException {
    List<@Nullable Object[]> rows =
        pick(
            catalog.tables(
                get.getCatalog(),
                given(get.hasDbSchemaFilterPattern(), get.getDbSchemaFilterPattern()),
                given(get.hasTableNameFilterPattern(), get.getTableNameFilterPattern()),
                get.getTableTypesCount() == 0
                    ? null
                    : get.getTableTypesList().toArray(String[]::new)),
            0,
            1,
            2,
            3,
            4);
    rows.sort(Comparator.comparing(row -> row[1] + "\0" + row[2]));
    if (get.getIncludeSchema()) {
      rows.forEach(row ->
          row[4] =
              ArrowTypes.schema(columns(String.valueOf(row[1]), String.valueOf(row[2])))
                  .serializeAsMessage());
    }
    return rows;
  }

  /** A table that the role may not read has no columns. */
  private List<ResultColumn> columns(String schema, String table) {
    return session.call(engine -> {
      try (PreparedStatement all =
          engine.prepare(
              "SELECT * FROM " + Identifiers.quoted(schema) + "." + Identifiers.quoted(table))) {
        return all.columns();
      } catch (DatabaseException e) {
        if (e.state() != SqlState.INSUFFICIENT_PRIVILEGE) {
          throw e;
        }
        return List.of();
      }
    });
  }

  private List<@Nullable Object[]> query(String sql) {
    return session.call(engine -> {
      List<@Nullable Object[]> rows = new ArrayList<>();
      ValueConversion values = session.values();
      try (PreparedStatement statement = engine.prepareOnce(sql);
          Result result = statement.execute(List.of(), 0, session.limits().statementMillis())) {
        for (Batch batch = result.next(); batch != null; batch = result.next()) {
          for (int row = 0; row < batch.size(); row++) {
            @Nullable Object[] cells = new Object[batch.width()];
            for (int column = 0; column < cells.length; column++) {
              cells[column] = values.toJava(batch.column(column), row);
            }
            rows.add(cells);
          }
        }
      }
      return rows;
    });
  }

  static void send(Answer answer, ServerStreamListener client, BufferAllocator allocator)
      throws SQLException {
    List<@Nullable Object[]> rows = answer.rows().read();
    try (VectorSchemaRoot root = VectorSchemaRoot.create(answer.schema(), allocator)) {
      root.allocateNew();
      for (int row = 0; row < rows.size(); row++) {
        for (int column = 0; column < root.getFieldVectors().size(); column++) {
          if (rows.get(row)[column] instanceof Object value) {
            set(root.getVector(column), row, value);
          }
        }
      }
      root.setRowCount(rows.size());
      client.start(root);
      client.putNext();
    }
    client.completed();
  }

  private static void set(FieldVector vector, int row, Object value) {
    switch (vector) {
      case BaseIntVector numbers ->
          numbers.setWithPossibleTruncate(row, ((Number) value).longValue());
      case BitVector flags -> flags.setSafe(row, (Boolean) value ? 1 : 0);
      case VarBinaryVector bytes -> bytes.setSafe(row, (byte[]) value);
      case ListVector list -> {
        String[] items = value.toString().split(",", -1);
        int first = list.startNewValue(row);
        for (int i = 0; i < items.length; i++) {
          set(list.getDataVector(), first + i, items[i].strip());
        }
        list.endValue(row, items.length);
      }
      default ->
          ((VarCharVector) vector).setSafe(row, value.toString().getBytes(StandardCharsets.UTF_8));
    }
  }
}
