package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

/**
 * The leading columns, or all columns, of a key, a foreign key or a secondary index.
 *
 * @param description what the columns belong to, for EXPLAIN
 */
@WireName("IndexPrefix")
public record IndexPrefix(List<Integer> columns, String description) implements LookupIndex {
  public IndexPrefix {
    columns = List.copyOf(columns);
  }
}
