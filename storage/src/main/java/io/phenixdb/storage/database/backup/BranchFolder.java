package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The folder of one engine of a branch, while it is filled from that of its template. Immutable
 * files get a second name. That is safe because no engine writes into such a file: it deletes the
 * name, or renames another file over it. Confined to one thread.
 */
public final class BranchFolder {
  private final Encryption encryption;
  private final Path template;
  private final Path folder;
  private final Runnable check;
  private final FileCopy copy;
  private final Set<String> missingIndexes = new HashSet<>();

  /**
   * A folder that is yet to be created.
   *
   * @param encryption of the template, whose data keys the branch has too
   * @param check called for each file; what it raises ends the work
   */
  public BranchFolder(Encryption encryption, Path template, Path folder, Runnable check) {
    this.encryption = encryption;
    this.template = template;
    this.folder = folder;
    this.check = check;
    this.copy = new FileCopy(encryption.disk(), folder, (_, _) -> check.run());
  }

  /** Where it is. */
  public Path path() {
    return folder;
  }

  /**
   * Links the files of a manifest. A missing index file is left out, because it can be rebuilt.
   *
   * @param cold the template's folder of COLD segments
   */
  public void linkFiles(Manifest manifest, Path cold) throws IOException {
    Disk disk = encryption.stored();
    disk.createFolders(folder);
    for (IndexFile index : manifest.indexes()) {
      if (!disk.exists(template.resolve(index.file()))) {
        missingIndexes.add(index.file());
      }
    }
    for (BackupFiles.Item item : BackupFiles.of(manifest).items().values()) {
      if (!missingIndexes.contains(item.name())) {
        link((item.tier() == Tier.COLD ? cold : template).resolve(item.name()), item.path());
      }
    }
  }

  /**
   * Gives an immutable file a name in this folder. If the file system cannot, the file is copied as
   * it is stored.
   *
   * @throws DatabaseException XX001 if the file is missing
   */
  public void link(Path file, String name) throws IOException {
    check.run();
    Disk disk = encryption.stored();
    Path link = folder.resolve(name);
    disk.createFolders(Objects.requireNonNull(link.getParent()));
    if (!disk.link(file, link)) {
      if (!disk.exists(file)) {
        throw new DatabaseException(
            SqlState.DATA_CORRUPTED, "file " + file + " is missing; restore it from a backup");
      }
      DurableFiles.copy(disk, file, link);
    }
    copy.created(link);
  }

  /**
   * Copies the template's log records after one index and up to another.
   *
   * @throws DatabaseException XX001 if one of them cannot be read
   */
  public void copyLog(long after, long end) throws IOException {
    Disk disk = encryption.disk();
    try (LogPieceWriter writer = new LogPieceWriter(disk, folder.resolve("wal"), false, copy)) {
      if (after < end) {
        long reached =
            new LogReader(disk, List.of(template.resolve("wal")))
                .read(
                    after,
                    frame -> {
                      writer.add(frame);
                      return frame.position().index() < end;
                    });
        if (reached != end) {
          throw new DatabaseException(
              SqlState.DATA_CORRUPTED,
              "the commit log in %s is damaged: the record with index %s cannot be read"
                  .formatted(template, reached + 1));
        }
      }
      var _ = writer.finishLog(after);
    }
  }

  /** Makes all names durable, and then writes the manifest. */
  public void finish(Manifest manifest) throws IOException {
    copy.syncFolders();
    DatabaseDirectory.explain(encryption.disk(), folder);
    ManifestFile.write(
        encryption.disk(),
        folder,
        manifest.withIndexes(index -> !missingIndexes.contains(index.file())));
  }
}
