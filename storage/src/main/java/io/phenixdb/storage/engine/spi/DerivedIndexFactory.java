package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.runtime.file.ScratchFiles;

/**
 * Makes the derived indexes of an engine, and readers over them; the composition root hands it to
 * the engine. Thread-safe.
 *
 * <p>A created index is empty. The engine then feeds it every row of its tables that is visible at
 * the commit that created it (vertex tables before edge tables), and from there on each commit,
 * without a gap or a repetition; it owns the index and closes it when no transaction can use it any
 * more. Row ids given to an index are committed ones, that is positive.
 */
public interface DerivedIndexFactory {
  /** The same factory, whose indexes may keep large arrays in the files of one engine. */
  default DerivedIndexFactory spillingTo(ScratchFiles files) {
    return this;
  }

  /** An empty vector index over a table. */
  DerivedIndex create(VectorIndexDefinition definition, TableDefinition table);

  /** An empty full-text index over a table. */
  DerivedIndex create(TextIndexDefinition definition, TableDefinition table);

  /**
   * An empty adjacency of a graph.
   *
   * @param catalog holds every table of the graph
   */
  DerivedIndex create(PropertyGraphDefinition definition, Catalog catalog);

  /**
   * A vector index under one transaction.
   *
   * @param index one that {@link #create(VectorIndexDefinition, TableDefinition)} made for this
   *     definition
   * @param rows the transaction
   */
  VectorReader reader(VectorIndexDefinition definition, DerivedIndex index, RowSource rows);

  /**
   * A full-text index under one transaction.
   *
   * @param index one that {@link #create(TextIndexDefinition, TableDefinition)} made for this
   *     definition
   * @param rows the transaction
   */
  TextReader reader(TextIndexDefinition definition, DerivedIndex index, RowSource rows);

  /**
   * A graph under one transaction.
   *
   * @param index one that {@link #create(PropertyGraphDefinition, Catalog)} made for this
   *     definition
   * @param rows the transaction
   */
  GraphReader reader(PropertyGraphDefinition definition, DerivedIndex index, RowSource rows);
}
