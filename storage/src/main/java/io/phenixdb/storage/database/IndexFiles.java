package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.table.state.IndexFollowers;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.ImageOutput;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of vector indexes, full-text indexes and graphs, {@code indexes/NAME-ID/DIGEST.vix}.
 * They hold an index's structure, so that an opening need not rebuild it. The rows are in the
 * tables, so a damaged file only causes a rebuild.
 *
 * <p>A file is immutable and counts once a manifest names it. Called under the checkpointer's lock,
 * and by the opening before there is one.
 */
final class IndexFiles implements IndexFollowers.SavedIndexes {
  /** Where they are in the database directory. */
  static final String FOLDER = "indexes";

  /**
   * A checkpoint writes a file again when one in this many entries has changed since the last one.
   */
  private static final int CHECKPOINT_SHARE = 64;

  /** The same for the time between checkpoints. */
  private static final int SOON_SHARE = 2;

  /** "PVIX", then the version. */
  private static final long MAGIC_AND_VERSION = 0x1_58495650L;

  /** Changes noted for a file that is damaged: with them it is due. */
  private static final long DAMAGED = Long.MIN_VALUE / 256;

  private static final Logger LOGGER = LoggerFactory.getLogger(IndexFiles.class);

  private final @Nullable DatabaseDirectory directory;
  private final ObjectStore store;
  private final IndexMappings mappings;
  private final IndexFollowers followers;
  private final Map<Long, Saved> saved = new HashMap<>();

  private final Set<Long> unsaved = new HashSet<>();

  /**
   * The last attempt to write a file.
   *
   * @param file the newest one that is whole, or null when none was ever written
   * @param changes what the index had changed by then
   */
  private record Saved(@Nullable IndexFile file, long changes) {}

  /** An index of the catalog that may have a file. */
  private record Owner(long id, QualifiedName name) {}

  /** The files in a directory. */
  IndexFiles(DatabaseDirectory directory, IndexFollowers followers, List<IndexFile> opened) {
    this(directory, new FolderObjectStore(directory.disk(), directory.path()), followers, opened);
  }

  /** The files of a database in memory, which writes them only for its branches. */
  IndexFiles(ObjectStore heap, IndexFollowers followers, List<IndexFile> opened) {
    this(null, heap, followers, opened);
  }

  private IndexFiles(
      @Nullable DatabaseDirectory directory,
      ObjectStore store,
      IndexFollowers followers,
      List<IndexFile> opened) {
    this.directory = directory;
    this.store = store;
    this.mappings = new IndexMappings(directory);
    this.followers = followers;
    opened.forEach(file -> saved.put(file.indexId(), new Saved(file, 0)));
  }

  @Override
  public @Nullable StructureReader open(long indexId) {
    return later(indexId).get();
  }

  @Override
  public Supplier<@Nullable StructureReader> later(long indexId) {
    if (!(file(indexId) instanceof IndexFile file)) {
      return () -> null;
    }
    StructureReader.Source mapped = mappings.map(file);
    return () -> open(file, mapped);
  }

  private @Nullable StructureReader open(IndexFile file, StructureReader.@Nullable Source mapped) {
    String name = file.file();
    StructureReader reader =
        new StructureReader(
            (offset, length) -> store.getRange(name, offset, length),
            store.location(name),
            file.sizeBytes());
    if (mapped != null) {
      reader.offerMapping(mapped);
    }
    try {
      // Of another release: the index is built, and the next checkpoint replaces the file.
      return reader.readLong() == MAGIC_AND_VERSION ? reader : null;
    } catch (DatabaseException e) {
      LOGGER.warn("an index is rebuilt: {}", e.getMessage());
      return null;
    }
  }

  private @Nullable IndexFile file(long indexId) {
    Saved found = saved.get(indexId);
    return found == null ? null : found.file();
  }

  /** Whether a file should be written before the next checkpoint: most of it would be new. */
  boolean isBehind(CatalogVersion catalog) {
    return owners(catalog).stream().anyMatch(owner -> due(owner, SOON_SHARE));
  }

  private static List<Owner> owners(CatalogVersion catalog) {
    List<Owner> owners = new ArrayList<>();
    catalog.vectorIndexes().values().forEach(it -> owners.add(new Owner(it.id(), it.name())));
    catalog.textIndexes().values().forEach(it -> owners.add(new Owner(it.id(), it.name())));
    catalog.indexedGraphs().forEach(it -> owners.add(new Owner(it.id(), it.name())));
    return owners;
  }

  private boolean due(Owner owner, int share) {
    DerivedIndex index = followers.findLoaded(owner.id());
    if (index == null || index.unsavedChanges() == 0 || unsaved.contains(owner.id())) {
      return false;
    }
    Saved before = saved.get(owner.id());
    return before == null
        || (before.file() == null && share == CHECKPOINT_SHARE)
        || (index.unsavedChanges() - before.changes()) * share > index.savedEntries();
  }

  /**
   * Gives up the file of an index that keeps the keys of deleted rows in memory. The next opening
   * builds the index from its tables.
   */
  void stopSaving(long indexId) {
    var _ = followers.find(indexId); // A deferred index needs its file.
    unsaved.add(indexId);
    saved.remove(indexId);
  }

  /** Writes the files that are due. One that cannot be written stays what it was, or absent. */
  void update(CatalogVersion catalog) {
    for (Owner owner : owners(catalog)) {
      DerivedIndex index = followers.findLoaded(owner.id());
      if (index != null && due(owner, CHECKPOINT_SHARE)) {
        long changes = index.unsavedChanges();
        IndexFile newest = file(owner.id());
        try {
          newest = write(owner, index);
        } catch (IOException | DatabaseException e) {
          LOGGER.warn("index {} was not saved: {}", owner.name(), e.getMessage());
        }
        saved.put(owner.id(), new Saved(newest, changes));
      }
    }
  }

  /** The files that the next manifest names. Those of other indexes are forgotten. */
  List<IndexFile> retain(CatalogVersion catalog) {
    List<Long> ids = owners(catalog).stream().map(Owner::id).toList();
    saved.keySet().retainAll(ids);
    List<IndexFile> files = new ArrayList<>();
    for (long id : ids) {
      if (file(id) instanceof IndexFile file) {
        files.add(file);
      }
    }
    return files;
  }

  private IndexFile write(Owner owner, DerivedIndex index) throws IOException {
    mappings.releaseReplaced(file -> file.equals(file(file.indexId())));
    String folder = SegmentStores.folder(FOLDER, owner.name(), owner.id());
    NewFile temporary =
        directory == null
            ? null
            : new NewFile(directory.disk(), directory.path().resolve(folder + "/new.tmp"));
    try (ImageOutput out = new ImageOutput(temporary)) {
      StructureWriter writer = new StructureWriter(out::write);
      writer.writeLong(MAGIC_AND_VERSION);
      index.save(writer);
      writer.finish();
      StoredImage image = out.finish();
      String name = folder + "/" + out.digest() + ".vix";
      store.put(name, image);
      IndexFile file = new IndexFile(owner.id(), name, out.sizeBytes(), out.crc32c());
      if (writer.hasPages() && mappings.map(file) instanceof StructureReader.Source mapped) {
        writer.mapPages(mapped, store.location(name));
      }
      return file;
    }
  }

  /** Compares every file with its checksum; returns a sentence for each that is damaged. */
  List<String> verify() {
    List<String> problems = new ArrayList<>();
    for (Map.Entry<Long, Saved> each : saved.entrySet()) {
      IndexFile file = each.getValue().file();
      if (file == null) {
        continue;
      }
      try {
        SegmentStores.verify(store, file.file(), file.sizeBytes(), file.crc32c());
      } catch (DatabaseException e) {
        problems.add(e.getMessage() + "; the next checkpoint replaces it");
        each.setValue(new Saved(file, DAMAGED));
      }
    }
    return problems;
  }
}
