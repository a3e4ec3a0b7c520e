package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;

/** The options of an index method, from the WITH clause of CREATE INDEX. Immutable. */
public final class IndexOptions {
  private final Map<String, String> written;

  private IndexOptions(Map<String, String> written) {
    this.written = written;
  }

  /**
   * The settings as written.
   *
   * @param index what has them, for messages: {@code an HNSW index}
   * @param names the valid options
   * @throws DatabaseException 22023 for an unknown option
   */
  public static IndexOptions of(String index, Map<String, String> written, List<String> names) {
    for (String name : written.keySet()) {
      if (!names.contains(name)) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            index + " has no option \"" + name + "\"; it has " + String.join(", ", names));
      }
    }
    return new IndexOptions(Map.copyOf(written));
  }

  /**
   * A whole number, or {@code standard} where none is written.
   *
   * @throws DatabaseException 22023 when it is none or out of range
   */
  public int number(String name, int least, int most, int standard) {
    String text = written.get(name);
    if (text == null) {
      return standard;
    }
    try {
      int value = Integer.parseInt(text.strip());
      if (value >= least && value <= most) {
        return value;
      }
    } catch (NumberFormatException e) {
      // Said below, as for a number that is out of range.
    }
    throw new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        name + " is " + text + "; it must be a whole number from " + least + " to " + most);
  }
}
