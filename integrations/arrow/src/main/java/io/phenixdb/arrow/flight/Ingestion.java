package io.phenixdb.arrow.flight;

import io.phenixdb.arrow.format.ArrowTypes;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions.TableExistsOption;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions.TableNotExistOption;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/** Bulk ingestion: feeds an upload to {@code COPY FROM STDIN}. Confined to one thread. */
final class Ingestion implements CopySource {
  private static final CopySource REFUSAL = new Ingestion(null, null);

  private final @Nullable Upload upload;
  private final @Nullable ValueConversion values;

  private Ingestion(@Nullable Upload upload, @Nullable ValueConversion values) {
    this.upload = upload;
    this.values = values;
  }

  /** Creates or replaces the table as asked, and loads all rows or none. Returns their number. */
  static long run(FlightSession session, CommandStatementIngest command, Upload upload) {
    if (command.getOptionsCount() > 0) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "bulk ingestion has no options such as " + command.getOptionsMap().keySet());
    }
    if (!command.getCatalog().isEmpty()
        && !command.getCatalog().equals(session.database().name())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a session ingests only into its own database, " + session.database().name());
    }
    String schema = command.getTemporary() ? "pg_temp" : command.getSchema();
    String table =
        (schema.isEmpty() ? "" : Identifiers.quoted(schema) + ".")
            + Identifiers.quoted(command.getTable());
    String columns =
        upload.fields().stream()
            .map(field -> Identifiers.quoted(field.getName()))
            .collect(Collectors.joining(", "));
    List<String> definition = definition(command, table, upload);
    return session.atomically(() -> {
      session.requireTransaction(command.getTransactionId());
      definition.forEach(session::update);
      session.run(engine -> engine.setCopySource(new Ingestion(upload, session.values())));
      try {
        return session.update(
            "COPY " + table + " (" + columns + ") FROM STDIN WITH (FORMAT binary)");
      } finally {
        session.run(engine -> engine.setCopySource(REFUSAL));
      }
    });
  }

  private static List<String> definition(
      CommandStatementIngest command, String table, Upload upload) {
    TableDefinitionOptions options = command.getTableDefinitionOptions();
    boolean creates = options.getIfNotExist() == TableNotExistOption.TABLE_NOT_EXIST_OPTION_CREATE;
    boolean appends = options.getIfExists() == TableExistsOption.TABLE_EXISTS_OPTION_APPEND;
    boolean replaces = options.getIfExists() == TableExistsOption.TABLE_EXISTS_OPTION_REPLACE;
    if (!creates && !appends && !replaces) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "bulk ingestion must create a table, append to it or replace it");
    }
    List<String> statements = new ArrayList<>();
    if (replaces) {
      statements.add("DROP TABLE " + (creates ? "IF EXISTS " : "") + table);
    }
    if (creates || replaces) {
      StringJoiner columns = new StringJoiner(", ", " (", ")");
      for (Field field : upload.fields()) {
        columns.add(
            Identifiers.quoted(field.getName())
                + " "
                + ArrowTypes.sqlType(field, upload.dictionaries())
                + (field.isNullable() ? "" : " NOT NULL"));
      }
      statements.add(
          "CREATE "
              + (command.getTemporary() ? "TEMPORARY " : "")
              + "TABLE "
              + (appends ? "IF NOT EXISTS " : "")
              + table
              + columns);
    }
    return statements;
  }

  private static DatabaseException refused() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "Flight SQL clients send rows by bulk ingestion, not by COPY FROM STDIN");
  }

  @Override
  public InputStream text(int fields) {
    throw refused();
  }

  @Override
  public BatchCursor binary(List<DataType> types) {
    if (upload == null || values == null) {
      throw refused();
    }
    return new Batches(upload, values, types);
  }

  private record Batches(Upload upload, ValueConversion values, List<DataType> types)
      implements BatchCursor {
    @Override
    public @Nullable Batch next() {
      List<List<@Nullable Object>> rows = upload.next();
      return rows.isEmpty()
          ? null
          : Batch.of(
              rows.size(),
              IntStream.range(0, types.size())
                  .mapToObj(i -> values.toColumn(rows, 0, rows.size(), i, types.get(i)))
                  .toList());
    }

    @Override
    public void close() {
      // The call owns the stream.
    }
  }
}
