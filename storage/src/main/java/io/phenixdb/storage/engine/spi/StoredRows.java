package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.index.vector.TableVectors;

/** The committed rows of an engine, for derived indexes that keep no copies. Thread-safe. */
@FunctionalInterface
public interface StoredRows {
  /** The vectors of the column with an ordinal. */
  TableVectors vectors(TableDefinition table, int column);
}
