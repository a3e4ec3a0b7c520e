package io.phenixdb.graphql;

import graphql.schema.DataFetchingEnvironment;
import graphql.schema.DataFetchingFieldSelectionSet;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A field of a request, with its fragments and variables resolved. Immutable.
 *
 * @param key its name in the response
 */
record Selection(String name, String key, Map<String, ?> arguments, List<Selection> fields) {
  static Selection of(DataFetchingEnvironment root) {
    FilterVariables.require(root);
    return new Selection(
        root.getField().getName(),
        root.getField().getResultKey(),
        root.getArguments(),
        fields(root.getSelectionSet()));
  }

  private static List<Selection> fields(DataFetchingFieldSelectionSet set) {
    return set.getImmediateFields().stream()
        .map(field ->
            new Selection(
                field.getName(),
                field.getResultKey(),
                field.getArguments(),
                fields(field.getSelectionSet())))
        .toList();
  }

  /** The items of a list argument; none for null. */
  static List<?> items(@Nullable Object list) {
    return list == null ? List.of() : (List<?>) list;
  }

  static DatabaseException invalid(String message) {
    return new DatabaseException(SqlState.INVALID_ARGUMENT, message);
  }
}
