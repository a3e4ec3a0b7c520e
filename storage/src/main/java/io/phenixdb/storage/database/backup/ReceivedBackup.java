package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adds the backup of a shard that another node sends to that shard's folder, as a new series.
 * Confined to one thread at a time.
 */
public final class ReceivedBackup implements AutoCloseable {
  private final Disk stored;
  private final Disk disk;
  private final BackupTarget target;
  private final FileCopy copy;
  private final String series = BackupContents.newSeries();
  private Disk.@Nullable DiskFile open;

  /**
   * Takes possession of a folder.
   *
   * @param stored its disk without encryption, because files arrive as they are stored
   */
  public ReceivedBackup(Encryption encryption, Disk stored, Path folder, BackupProgress progress)
      throws IOException {
    this.stored = stored;
    this.disk = encryption.over(stored);
    this.copy = new FileCopy(stored, folder, progress);
    this.target = BackupTarget.open(disk, folder);
  }

  /** The checksums of the files that need not be sent, by their paths. */
  public Map<String, Long> storedFiles() throws IOException {
    return target.storedFiles();
  }

  /** Takes the next bytes of a file. It gets its name when it is whole. */
  public void write(String name, long offsetBytes, byte[] bytes, boolean last) {
    boolean isShared =
        name.contains("/")
            && !name.startsWith(BackupContents.BASES)
            && !name.startsWith(BackupContents.LOG);
    Path file = target.path().resolve(isShared ? name : series + name);
    if (!file.normalize().startsWith(target.path().normalize())) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "a node has sent the file " + name + ", which is outside its backup");
    }
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try {
      if (open == null) {
        stored.createFolders(Objects.requireNonNull(file.getParent()));
        open = stored.create(temporary);
      }
      open.write(offsetBytes, bytes, 0, bytes.length);
      if (last) {
        open.force();
        open.close();
        open = null;
        stored.rename(temporary, file);
        copy.created(file);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + file, e);
    }
    copy.written(bytes.length);
  }

  /** Lists what has arrived behind the earlier backups. */
  public void complete() throws IOException {
    copy.syncFolders();
    target.complete(
        BackupFile.read(disk, target.path().resolve(series)).after(target.contents(), series));
  }

  @Override
  public void close() throws IOException {
    try (target;
        var _ = open) {
      open = null;
    }
  }
}
