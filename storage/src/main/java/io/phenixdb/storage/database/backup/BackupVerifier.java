package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupContents.Base;
import io.phenixdb.storage.database.backup.BackupContents.LogPiece;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Reads every byte of a backup and compares it with its checksums. Confined to one thread. */
public final class BackupVerifier {
  private final Encryption encryption;
  private final Disk disk;
  private final Path folder;
  private final BackupContents contents;
  private final FileCopy reader;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> lostSchemas = new TreeSet<>();
  private long files;
  private long bytes;

  private BackupVerifier(
      Encryption encryption, Path folder, BackupContents contents, BackupProgress progress) {
    this.encryption = encryption;
    this.disk = encryption.disk();
    this.folder = folder;
    this.contents = contents;
    this.reader = new FileCopy(disk, folder, progress);
  }

  /**
   * Verifies a backup. The data of dropped schemas cannot be decrypted, and is skipped.
   *
   * @throws DatabaseException 58P01, 55000 or 0A000 when there is no complete backup that this
   *     release reads; XX001 naming file and offset of the first damage, and the number of all
   */
  public static BackupReport verify(Encryption files, Path folder, BackupProgress progress) {
    BackupContents contents = BackupFile.read(files.disk(), folder);
    try {
      BackupReport report = new BackupVerifier(files, folder, contents, progress).verify();
      int shards = manifest(files.disk(), folder, contents.bases().getLast()).shards();
      for (int shard = 1; shard <= shards; shard++) {
        Path own = Sharding.folder(folder, shard);
        report =
            report.and(
                new BackupVerifier(files, own, BackupFile.read(files.disk(), own), progress)
                    .verify());
      }
      return report;
    } catch (IOException e) {
      throw BackupErrors.failed("read the backup in", folder, e);
    }
  }

  private BackupReport verify() throws IOException {
    Map<String, BackupFiles.Item> items = new LinkedHashMap<>();
    for (Base base : contents.bases()) {
      try {
        items.putAll(BackupFiles.of(manifest(disk, folder, base)).items());
      } catch (DatabaseException e) {
        problems.add(e.getMessage());
      }
      files++;
      if (contents.reach(base).endIndex() < base.endIndex()) {
        problems.add(
            folder.resolve(BackupFile.NAME)
                + " is damaged at offset 0: the log of a state does not reach its end");
      }
    }
    items.values().forEach(item -> reader.expect(Math.max(0, item.sizeBytes())));
    contents.log().forEach(piece -> reader.expect(piece.sizeBytes()));
    for (BackupFiles.Item item : items.values()) {
      check(item.path(), item.sizeBytes(), item.crc32c());
    }
    for (LogPiece piece : contents.log()) {
      check(piece.file(), piece.sizeBytes(), piece.crc32c());
    }
    if (!problems.isEmpty()) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          problems.size() == 1
              ? problems.getFirst()
              : problems.getFirst() + " (and " + (problems.size() - 1) + " more problems)");
    }
    BackupContents.Reach first = contents.reach(contents.bases().getFirst());
    BackupContents.Reach last = contents.reach(contents.bases().getLast());
    return new BackupReport(
        files,
        bytes,
        0,
        0,
        first.fromMillis(),
        last.untilMillis(),
        !contents.leadsToNewest(contents.bases().getFirst()),
        List.copyOf(lostSchemas));
  }

  private void check(String name, long sizeBytes, long crc32c) throws IOException {
    Path file = folder.resolve(name);
    files++;
    String lost = encryption.lostSchema(file);
    if (lost != null) {
      lostSchemas.add(lost);
      return;
    }
    try {
      reader.verify(file, sizeBytes, crc32c);
      bytes += disk.sizeBytes(file);
    } catch (DatabaseException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
  }

  /** The manifest of a base, verified. */
  static Manifest manifest(Disk disk, Path folder, Base base) throws IOException {
    Path file = folder.resolve(base.manifest());
    if (!disk.exists(file) || FileCopy.checksum(disk, file) != base.manifestCrc32c()) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "file " + file + " is missing or damaged at offset 0");
    }
    return ManifestFile.read(disk, Objects.requireNonNull(file.getParent()));
  }
}
