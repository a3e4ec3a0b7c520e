package io.phenixdb.jdbc.spi;

import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.AvaticaParameter;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A prepared statement.
 *
 * @param handle names it within its connection
 * @param parameters types of the parameters
 * @param columns of the result set, none when it returns a count
 * @param singleRow a shorter way to run it, or null
 * @param assumed whether the types are those of an earlier statement with the same text. The
 *     database has not seen this one yet, and checks them when it first runs.
 */
public record Prepared(
    Meta.StatementHandle handle,
    List<ColumnType> parameters,
    ResultColumns columns,
    @Nullable SingleRowQuery singleRow,
    boolean assumed) {
  public Prepared {
    parameters = List.copyOf(parameters);
  }

  /** A statement that the database has described. */
  public Prepared(
      Meta.StatementHandle handle,
      List<ColumnType> parameters,
      ResultColumns columns,
      @Nullable SingleRowQuery singleRow) {
    this(handle, parameters, columns, singleRow, false);
  }

  /** The columns and parameters for Avatica's classes. */
  public Meta.Signature signature(String sql) {
    List<AvaticaParameter> described = new ArrayList<>();
    for (ColumnType parameter : parameters) {
      described.add(ResultColumns.parameter(described.size() + 1, parameter));
    }
    return columns.signature(sql, described);
  }
}
