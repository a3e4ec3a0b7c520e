package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.tier.MemoryObjectStore;

/**
 * What an engine in memory starts from, as one in a directory does from its files. The engine takes
 * over the stores.
 *
 * @param catalog that of the manifest
 * @param local the HOT and WARM segments, the end marks and the index files of the manifest
 * @param cold its COLD segments
 */
record MemoryImage(
    Manifest manifest, CatalogVersion catalog, MemoryObjectStore local, MemoryObjectStore cold) {
  /** The image of a manifest that names no files. */
  MemoryImage(Manifest manifest) {
    this(
        manifest,
        CatalogVersion.of(manifest.catalog()),
        new MemoryObjectStore(),
        new MemoryObjectStore());
  }
}
