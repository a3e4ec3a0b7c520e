package io.phenixdb.executor.session;

import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.storage.column.type.DataType;
import java.util.Map;

/**
 * The options for preparing a statement.
 *
 * @param once whether it is executed once, so that it may share the plan of texts that differ in
 *     their literals alone
 * @param declaredTypes types that the client gives parameters, by their indexes; a DECIMAL stands
 *     for any number of digits
 * @param timeoutMillis longest time for planning, 0 for the session's statement_timeout
 */
public record Preparation(
    boolean once,
    GeneratedKeys generatedKeys,
    Map<Integer, DataType> declaredTypes,
    long timeoutMillis) {

  public Preparation {
    declaredTypes = Map.copyOf(declaredTypes);
  }

  /** For a statement that is executed once. */
  public static Preparation once(long timeoutMillis) {
    return new Preparation(true, GeneratedKeys.NONE, Map.of(), timeoutMillis);
  }

  /** For a statement that is executed again and again. */
  public static Preparation repeated(GeneratedKeys generatedKeys, long timeoutMillis) {
    return new Preparation(false, generatedKeys, Map.of(), timeoutMillis);
  }
}
