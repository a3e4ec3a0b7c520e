package io.phenixdb.jdbc.metadata;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a connection's metadata calls under one stamp of the catalog. The stamp is taken
 * before a result is read, so a result is never older than its stamp. Confined to the connection's
 * thread.
 */
public final class MetadataCache {
  private static final int MAX_ROWS = 2048;

  private final Map<List<?>, MetadataTable> results = new HashMap<>();
  private @Nullable Object stamp;

  /** The rows of all results, and one more for each result. */
  private int rows;

  /** Reads a result from the database. */
  public interface Source {
    MetadataTable read() throws SQLException;
  }

  /**
   * The result of a call, which must not be changed.
   *
   * @param current the stamp of the catalog; null if it has none
   * @param call the name and the arguments of the method
   */
  public MetadataTable get(@Nullable Object current, List<?> call, Source source)
      throws SQLException {
    if (current == null || !current.equals(stamp)) {
      clear();
      stamp = current;
    }
    MetadataTable known = results.get(call);
    if (known != null) {
      return known;
    }
    MetadataTable result = source.read();
    int size = result.rows().size() + 1;
    if (current != null && size <= MAX_ROWS) {
      if (rows + size > MAX_ROWS) {
        clear();
      }
      results.put(call, result);
      rows += size;
    }
    return result;
  }

  private void clear() {
    results.clear();
    rows = 0;
  }
}
