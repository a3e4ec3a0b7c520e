package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The folder in the database directory where one mirror keeps what only this database has to know:
 *
 * <pre>
 *   STATE.json     its {@link MirrorState}
 *   NAME.rows      the row ids of a data file
 *   NAME.parquet   a data file that is still to be stored
 * </pre>
 *
 * Confined to one thread.
 */
final class StateFolder {
  private static final String STATE = "STATE.json";
  private static final String ROWS = ".rows";

  private final Disk disk;
  private final Path folder;

  StateFolder(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
  }

  Disk disk() {
    return disk;
  }

  /** Reads the state; null when there is none. */
  @Nullable MirrorState read() {
    Path file = folder.resolve(STATE);
    if (!disk.exists(file)) {
      return null;
    }
    MirrorState state =
        RecordJson.fromJson(
            JsonText.read(new String(bytes(file), StandardCharsets.UTF_8), file.toString()),
            MirrorState.class,
            file.toString());
    if (state.formatVersion() > MirrorState.FORMAT) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          file + " has format version " + state.formatVersion() + "; use a newer release");
    }
    return state;
  }

  private byte[] bytes(Path file) {
    try {
      return disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + file, e);
    }
  }

  void write(MirrorState state) {
    replace(
        folder.resolve(STATE),
        JsonText.write(RecordJson.toJson(state)).getBytes(StandardCharsets.UTF_8));
  }

  private void replace(Path file, byte[] content) {
    try {
      disk.createFolders(folder);
      DurableFiles.replace(disk, file, content);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + file, e);
    }
  }

  /** The row ids of a data file. */
  Roaring64Bitmap rows(MirrorFile file) {
    Path path = folder.resolve(file.name() + ROWS);
    Roaring64Bitmap rows = new Roaring64Bitmap();
    try {
      rows.deserialize(new DataInputStream(new java.io.ByteArrayInputStream(bytes(path))));
    } catch (IOException | RuntimeException e) {
      throw new DatabaseException(SqlState.DATA_CORRUPTED, path + " is damaged", e);
    }
    return rows;
  }

  void writeRows(String name, Roaring64Bitmap rows) {
    rows.runOptimize();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      rows.serialize(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e); // memory raises none
    }
    replace(folder.resolve(name + ROWS), bytes.toByteArray());
  }

  /** The local path of a data file until it is stored. */
  Path waiting(String name) {
    return folder.resolve(name + ".parquet");
  }

  /** Deletes what no version of the state names, or with null everything. */
  void clean(@Nullable MirrorState state) {
    try {
      for (Path file : disk.isFolder(folder) ? disk.entries(folder) : java.util.List.<Path>of()) {
        String name = file.getFileName().toString();
        if (state == null || !isNamed(state, name)) {
          disk.delete(file);
        }
      }
      if (state == null) {
        disk.delete(folder);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot clean " + folder, e);
    }
  }

  private static boolean isNamed(MirrorState state, String file) {
    String name = file.substring(0, Math.max(0, file.indexOf('.')));
    return file.equals(STATE)
        || state.current().files().stream().anyMatch(each -> each.name().equals(name))
        || (state.next() != null
            && state.next().files().stream().anyMatch(each -> each.name().equals(name)));
  }
}
