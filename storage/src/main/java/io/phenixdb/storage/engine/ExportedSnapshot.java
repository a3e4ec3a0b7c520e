package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that a transaction holds for others to {@linkplain Transaction#adoptSnapshot adopt}.
 *
 * @param isolation of the exporting transaction, as is {@code readOnly}
 */
public record ExportedSnapshot(
    long timestamp, Catalog catalog, IsolationLevel isolation, boolean readOnly) {
  /** The snapshots that one node has exported. */
  @FunctionalInterface
  public interface Source {
    /** The snapshot with an identifier, or null. */
    @Nullable ExportedSnapshot find(String id);
  }
}
