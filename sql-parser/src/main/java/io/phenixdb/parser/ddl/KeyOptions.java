package io.phenixdb.parser.ddl;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The rarer clauses of PRIMARY KEY, UNIQUE and EXCLUDE.
 *
 * @param index the existing index of USING INDEX, or null
 * @param method the access method of EXCLUDE, or null
 * @param operators those of EXCLUDE, one for each element
 */
public record KeyOptions(
    boolean nullsNotDistinct,
    @Nullable String index,
    @Nullable String method,
    List<String> operators) {
  /** No clause. */
  public static final KeyOptions NONE = new KeyOptions(false, null, null, List.of());

  /** NULLS NOT DISTINCT alone. */
  public static final KeyOptions NULLS_NOT_DISTINCT = new KeyOptions(true, null, null, List.of());

  /** Copies the list. */
  public KeyOptions {
    operators = List.copyOf(operators);
  }

  /** Returns USING INDEX alone. */
  public static KeyOptions usingIndex(SqlIdentifier index) {
    return new KeyOptions(false, index.getSimple(), null, List.of());
  }
}
