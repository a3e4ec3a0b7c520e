package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.wire.ColumnsCodec;
import io.phenixdb.jdbc.wire.WireInput;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types of the statements that a connection has prepared last. They let a program prepare the
 * same text again without a request. Thread-safe.
 */
final class Descriptions {
  private static final int CAPACITY = 256;

  /** Longer texts are mostly inserts of many rows, which do not come again. */
  private static final int MAX_CHARACTERS = 20_000;

  private final Map<RoutedStatement.Text, Description> latest =
      new LinkedHashMap<>(16, 0.75f, true);

  /**
   * The types of a statement.
   *
   * @param bytes as the server has sent them
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Description(
      RoutedStatement.Text text,
      List<ColumnType> parameters,
      ResultColumns columns,
      byte[] bytes) {}

  /** Reads and remembers a description that is all the rest of a response. */
  synchronized Description read(RoutedStatement.Text text, WireInput response) throws SQLException {
    byte[] bytes = response.getRaw(response.remaining());
    WireInput input = new WireInput(bytes);
    Description description =
        new Description(text, ColumnsCodec.readTypes(input), ColumnsCodec.read(input), bytes);
    if (text.sql().length() <= MAX_CHARACTERS) {
      latest.put(text, description);
    }
    if (latest.size() > CAPACITY) {
      latest.remove(latest.keySet().iterator().next());
    }
    return description;
  }

  synchronized @Nullable Description find(RoutedStatement.Text text) {
    return latest.get(text);
  }
}
