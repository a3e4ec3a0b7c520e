package io.phenixdb.storage.database;

import io.phenixdb.storage.database.backup.BranchFolder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRuns;
import io.phenixdb.storage.index.key.MappedRun;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.TableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.FileMapping;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import io.phenixdb.storage.table.SavedKeys;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sorted keys of large tables for the next opening: docs/formats/keys.md. The values of a
 * row id never change, so saved keys are valid in every later state of the database, which only
 * adds newer rows. If a file is missing, damaged or from another release, its keys are sorted
 * again. Thread-safe.
 */
final class KeyFiles implements SavedKeys {
  private static final Logger LOGGER = LoggerFactory.getLogger(KeyFiles.class);

  private static final String FOLDER = "keys";
  private static final String LIST = "keys.json";
  private static final String ENDING = ".run";
  private static final long FORMAT_VERSION = 3;
  private static final int CHUNK_BYTES = 1 << 20;

  private final Encryption encryption;
  private final Disk disk;
  private final Path folder;
  private final KeyMappings mappings;
  private final Manifest manifest;
  private final SavedIndexes saved;

  /** The files of runs that are in use, or were when they were looked at last. */
  private Map<MappedRun, RunFile> files = new IdentityHashMap<>();

  /** What the last {@link #save} has listed. */
  private List<SavedIndex> listed = List.of();

  private Set<MappedRun> seen = Set.of();
  private long nextNumber;

  /**
   * What {@code keys.json} lists; its components are the file's members.
   *
   * @param crc32c of the text of {@code indexes}
   */
  record SavedList(long formatVersion, long crc32c, SavedIndexes indexes) {}

  /** The indexes of a database. */
  record SavedIndexes(String databaseId, List<SavedIndex> indexes) {
    SavedIndexes {
      indexes = List.copyOf(indexes);
    }
  }

  /** The runs of one index, from the oldest rows to the newest. */
  record SavedIndex(
      long tableId, List<Long> columnIds, List<String> types, long below, List<RunFile> runs) {
    SavedIndex {
      columnIds = List.copyOf(columnIds);
      types = List.copyOf(types);
      runs = List.copyOf(runs);
    }
  }

  /** A file of keys. */
  record RunFile(String file, MappedRun.Layout layout, long sizeBytes, long crc32c) {}

  /**
   * The files of a database.
   *
   * @param manifest of the opening
   */
  KeyFiles(Encryption encryption, Path directory, KeyMappings mappings, Manifest manifest) {
    this.mappings = mappings;
    this.encryption = encryption;
    this.disk = encryption.disk();
    this.folder = directory.resolve(FOLDER);
    this.manifest = manifest;
    this.saved = read();
    this.nextNumber =
        1
            + saved.indexes.stream()
                .flatMap(index -> index.runs.stream())
                .mapToLong(run -> number(run.file))
                .max()
                .orElse(0);
  }

  private static long number(String file) {
    return Long.parseLong(file.substring(0, file.length() - ENDING.length()), 16);
  }

  private SavedIndexes read() {
    SavedIndexes nothing = new SavedIndexes(String.valueOf(manifest.databaseId()), List.of());
    Path list = folder.resolve(LIST);
    try {
      if (disk.exists(list)) {
        byte[] bytes = disk.read(list, 0, Math.toIntExact(disk.sizeBytes(list)));
        String text = new String(bytes, StandardCharsets.UTF_8);
        SavedList found =
            RecordJson.fromJson(
                JsonText.read(text, list.toString()), SavedList.class, list.toString());
        boolean whole = found.formatVersion == FORMAT_VERSION && found.crc32c == crc(found.indexes);
        return whole && found.indexes.databaseId.equals(nothing.databaseId)
            ? found.indexes
            : nothing;
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.info("keys are sorted again, {} is not read: {}", list, e.toString());
    }
    return nothing;
  }

  static long crc(SavedIndexes indexes) {
    CRC32C crc = new CRC32C();
    crc.update(JsonText.write(RecordJson.toJson(indexes)).getBytes(StandardCharsets.UTF_8));
    return crc.getValue();
  }

  @Override
  public synchronized KeyRuns of(long tableId, StoredIndex index) {
    for (SavedIndex candidate : saved.indexes) {
      if (candidate.tableId == tableId
          && candidate.columnIds.equals(columnIds(index))
          && candidate.types.equals(types(index))
          && candidate.below <= frozenBelow(tableId)) {
        return open(candidate, index);
      }
    }
    return KeyRuns.NONE;
  }

  private static List<Long> columnIds(StoredIndex index) {
    return Arrays.stream(index.columns().ids()).mapToObj(id -> (long) id).toList();
  }

  private static List<String> types(StoredIndex index) {
    String suffix = index.columns().isInterval() ? " (interval)" : "";
    // Earlier releases kept the spelling of the numbers in JSON.
    return index.columns().types().stream()
        .map(type -> type + (KeyEncoder.preservesOrder(type) ? "" : " (by value)") + suffix)
        .toList();
  }

  private long frozenBelow(long tableId) {
    return manifest.tables().stream()
        .filter(table -> table.tableId() == tableId)
        .mapToLong(TableFiles::frozenBelow)
        .findFirst()
        .orElse(0);
  }

  private KeyRuns open(SavedIndex index, StoredIndex user) {
    List<MappedRun> runs = new ArrayList<>();
    for (RunFile file : index.runs) {
      try {
        FileMapping mapping = disk.map(folder.resolve(file.file));
        MemorySegment content = mapping.content();
        if (content.byteSize() != file.sizeBytes || crc(content) != file.crc32c) {
          mapping.close();
          LOGGER.warn("keys are sorted again, {} is damaged", folder.resolve(file.file));
          return KeyRuns.NONE;
        }
        MappedRun run = new MappedRun(content, file.layout);
        mappings.add(file.file, mapping, run, user);
        runs.add(run);
        files.put(run, file);
      } catch (IOException | DatabaseException e) {
        LOGGER.info("keys are sorted again, {} is not read: {}", file.file, e.toString());
        return KeyRuns.NONE;
      }
    }
    return new KeyRuns(runs, index.below);
  }

  private static long crc(MemorySegment content) {
    CRC32C crc = new CRC32C();
    for (long from = 0; from < content.byteSize(); from += CHUNK_BYTES) {
      long length = Math.min(CHUNK_BYTES, content.byteSize() - from);
      crc.update(content.asSlice(from, length).asByteBuffer());
    }
    return crc.getValue();
  }

  /**
   * Saves keys that have not changed since the last call, so that those of a table that is being
   * loaded are not written each time they are merged.
   *
   * @param syncLog as for {@link #save}
   */
  synchronized void saveSettled(Collection<TableStore> tables, Runnable syncLog) {
    Set<MappedRun> now = runs(tables);
    boolean settled = now.equals(seen) && !files.keySet().equals(now);
    seen = now;
    if (settled) {
      save(tables, syncLog);
    }
  }

  private static Set<MappedRun> runs(Collection<TableStore> tables) {
    Set<MappedRun> runs = new HashSet<>(); // Runs have no equals: each is itself.
    for (TableStore table : tables) {
      for (StoredIndex index : table.keys().all()) {
        runs.addAll(index.index().ordered().files().all());
      }
    }
    return runs;
  }

  /** The runs of an index at one moment. */
  private record Taken(long tableId, StoredIndex index, KeyRuns runs) {}

  /**
   * Saves the keys that are in files now.
   *
   * @param syncLog makes all commits so far durable: ids of rows that a crash takes back are given
   *     to others, whose keys these are not
   */
  synchronized void save(Collection<TableStore> tables, Runnable syncLog) {
    if (runs(tables).isEmpty() && !disk.exists(folder)) {
      return;
    }
    List<Taken> all = new ArrayList<>();
    for (TableStore table : tables) {
      for (StoredIndex index : table.keys().all()) {
        all.add(new Taken(table.tableId(), index, index.index().ordered().files()));
      }
    }
    syncLog.run(); // Behind the look at them: what they hold is durable then.
    try {
      disk.createFolders(folder);
      Map<MappedRun, RunFile> kept = new IdentityHashMap<>();
      List<SavedIndex> indexes = new ArrayList<>();
      for (Taken taken : all) {
        if (!taken.runs.all().isEmpty()) {
          indexes.add(save(taken, kept));
        }
      }
      writeList(folder, new SavedIndexes(saved.databaseId, indexes));
      listed = indexes;
      files = kept;
      deleteOthers();
      mappings.releaseUnused(this::deleteOthers);
    } catch (IOException e) {
      LOGGER.warn("keys will be sorted again at the next opening: {}", e.toString());
    }
  }

  private void writeList(Path to, SavedIndexes indexes) throws IOException {
    String text =
        JsonText.write(RecordJson.toJson(new SavedList(FORMAT_VERSION, crc(indexes), indexes)));
    DurableFiles.replace(disk, to.resolve(LIST), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Saves the keys as {@link #save} does, and gives them to a branch, which need not sort them. */
  synchronized void share(
      Collection<TableStore> tables, Runnable syncLog, BranchFolder branch, String databaseId)
      throws IOException {
    save(tables, syncLog);
    for (SavedIndex index : listed) {
      for (RunFile run : index.runs) {
        // The branch sorts the keys again if a file is missing.
        if (disk.exists(folder.resolve(run.file))) {
          branch.link(folder.resolve(run.file), FOLDER + "/" + run.file);
        }
      }
    }
    if (disk.exists(branch.path().resolve(FOLDER))) {
      writeList(branch.path().resolve(FOLDER), new SavedIndexes(databaseId, listed));
    }
  }

  private SavedIndex save(Taken taken, Map<MappedRun, RunFile> kept) throws IOException {
    KeyRuns runs = taken.runs;
    List<RunFile> written = new ArrayList<>();
    for (MappedRun run : runs.all()) {
      RunFile file = files.get(run);
      if (file == null) {
        file = write(run, encryption.ofTable(taken.tableId));
      }
      kept.put(run, file);
      written.add(file);
    }
    return new SavedIndex(
        taken.tableId, columnIds(taken.index), types(taken.index), runs.below(), written);
  }

  private RunFile write(MappedRun run, Disk to) throws IOException {
    String name = Long.toHexString(nextNumber++) + ENDING;

    CRC32C crc = new CRC32C();
    byte[] chunk = new byte[CHUNK_BYTES];
    // A file that was left under this name may be one of a branch too, and must not be emptied.
    to.delete(folder.resolve(name));
    try (DiskFile out = to.create(folder.resolve(name))) {
      for (long from = 0; from < run.fileBytes(); from += CHUNK_BYTES) {
        int length = (int) Math.min(CHUNK_BYTES, run.fileBytes() - from);
        MemorySegment.copy(run.content(), ValueLayout.JAVA_BYTE, from, chunk, 0, length);
        crc.update(chunk, 0, length);
        out.write(from, chunk, 0, length);
        if ((from + length) % ScratchFiles.SYNC_BYTES == 0) {
          out.force(); // One large write-back would stall the commit log.
        }
      }
    }
    return new RunFile(name, run.layout(), run.fileBytes(), crc.getValue());
  }

  /** Deletes the files that are neither listed nor mapped. After a failure, a later call does. */
  private synchronized void deleteOthers() {
    Set<String> named = new HashSet<>(Set.of(LIST));
    files.values().forEach(file -> named.add(file.file));
    try {
      for (Path entry : disk.entries(folder)) {
        String name = entry.getFileName().toString();
        if (!named.contains(name) && !mappings.isMapped(name)) {
          tryDelete(entry);
        }
      }
    } catch (IOException e) {
      LOGGER.debug("{} cannot be listed: {}", folder, e.toString());
    }
  }

  private void tryDelete(Path file) {
    try {
      disk.delete(file);
    } catch (IOException e) {
      LOGGER.debug("{} is not deleted yet: {}", file, e.toString());
    }
  }
}
