package io.phenixdb.planner.catalog.foreign;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * A SELECT that a foreign server runs.
 *
 * @param tables the foreign tables that it reads
 * @param sql its text in the dialect of the source, with {@code ?} for parameters
 * @param fields the columns of its result
 * @param outputs for each column of the operator, a position in {@code fields}, {@link #UNREAD} or
 *     {@link #ROW_ID}
 * @param key the key of the only table, or empty
 * @param keyFields the positions of the key in {@code fields}
 * @param confidential whether its rows may be hidden from the user, so that errors show no values
 */
public record ForeignQuery(
    ForeignLogin login,
    List<TableDefinition> tables,
    String sql,
    List<Field> fields,
    List<Integer> outputs,
    List<SourceColumn> key,
    List<Integer> keyFields,
    boolean confidential) {
  /** An output that nothing reads. It is NULL. */
  public static final int UNREAD = -1;

  /** The output that numbers the keys of rows for UPDATE and DELETE. */
  public static final int ROW_ID = -2;

  public ForeignQuery {
    tables = List.copyOf(tables);
    fields = List.copyOf(fields);
    outputs = List.copyOf(outputs);
    key = List.copyOf(key);
    keyFields = List.copyOf(keyFields);
  }

  /**
   * A column of the result.
   *
   * @param title what errors call it, such as {@code column "a" of foreign table main.t}
   * @param type what its values are converted to
   * @param notNull whether a NULL is an error
   */
  public record Field(String title, DataType type, boolean notNull) {}
}
