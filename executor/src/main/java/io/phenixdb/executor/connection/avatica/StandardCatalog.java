package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.jdbc.metadata.MetadataTable;
import io.phenixdb.jdbc.metadata.SystemCatalog;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.storage.column.batch.Batch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.Meta;
import org.apache.calcite.avatica.Meta.MetaResultSet;
import org.jspecify.annotations.Nullable;

/**
 * Tables, columns and types as stock Avatica clients ask for them, from the system tables. For one
 * call.
 */
final class StandardCatalog {
  private final String connectionId;
  private final MetaConnection connection;
  private final ValueConversion values;

  /** One question about the catalog. */
  interface Question {
    MetadataTable answer(SystemCatalog catalog) throws SQLException;
  }

  StandardCatalog(String connectionId, MetaConnection connection, ValueConversion values) {
    this.connectionId = connectionId;
    this.connection = connection;
    this.values = values;
  }

  /** All rows of the answer, which are few. */
  MetaResultSet ask(Question question) {
    connection.lock(0);
    try {
      MetadataTable table = question.answer(new SystemCatalog(this::rows, connection.catalog()));
      return MetaResultSet.create(
          connectionId,
          connection.nextStatementId(),
          true,
          StandardColumns.signature("", table.columns(), List.of()),
          new Meta.Frame(0, true, represented(table)));
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    } catch (RuntimeException e) {
      throw SqlFailures.avatica(e);
    } finally {
      connection.unlock();
    }
  }

  private List<@Nullable Object[]> rows(String sql) {
    List<@Nullable Object[]> rows = new ArrayList<>();
    try (PreparedStatement statement = connection.session().prepareOnce(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        for (int row = 0; row < batch.size(); row++) {
          @Nullable Object[] fields = new @Nullable Object[batch.width()];
          for (int column = 0; column < fields.length; column++) {
            fields[column] =
                batch.column(column).isNull(row) ? null : values.toJava(batch.column(column), row);
          }
          rows.add(fields);
        }
      }
    }
    return rows;
  }

  private static List<Object> represented(MetadataTable table) {
    List<Object> rows = new ArrayList<>();
    List<ColumnType> types = table.columns().types();
    for (@Nullable Object[] row : table.rows()) {
      List<@Nullable Object> fields = new ArrayList<>();
      for (int i = 0; i < row.length; i++) {
        boolean isShort = types.get(i).kind() == ValueKind.SMALLINT;
        fields.add(isShort && row[i] instanceof Number number ? number.shortValue() : row[i]);
      }
      rows.add(fields);
    }
    return rows;
  }
}
