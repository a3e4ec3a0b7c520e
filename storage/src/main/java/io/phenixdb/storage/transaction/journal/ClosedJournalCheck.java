package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Verifies the journal of a database that is open read-only, and changes none of its files.
 * Stateless.
 */
public final class ClosedJournalCheck {
  private ClosedJournalCheck() {}

  /** A sentence for each problem. The calling thread must not be interrupted meanwhile. */
  public static List<String> run(Encryption files, Path directory, Clock clock) {
    List<String> problems = new ArrayList<>();
    try {
      Path audit = JournalFolders.audit(directory);
      problems.addAll(verifySeals(files.disk(), audit));
      if (problems.isEmpty() && files.disk().isFolder(audit) && JournalFolders.supported()) {
        problems.addAll(verifyChain(files, audit, clock));
      }
      problems.addAll(verifySeals(files.disk(), JournalFolders.changes(directory)));
      problems.addAll(verifySeals(files.disk(), JournalFolders.accesses(directory)));
    } catch (IOException e) {
      throw DiskFailure.of("cannot verify the journal in " + directory, e);
    }
    return problems;
  }

  private static List<String> verifySeals(Disk disk, Path queue) throws IOException {
    return disk.isFolder(queue) ? new QueueChecksums(disk, queue).verify() : List.of();
  }

  /** Opening a queue writes to it, so this opens a copy. */
  private static List<String> verifyChain(Encryption files, Path audit, Clock clock)
      throws IOException {
    Path copy = Files.createTempDirectory("phenix-audit");
    try {
      for (Path file : files.disk().entries(audit)) {
        Files.copy(file, copy.resolve(audit.relativize(file)));
      }
      try (AuditTrail trail = AuditTrail.open(files.on(new LocalDisk()), copy, clock)) {
        return trail.verify();
      } catch (DatabaseException e) {
        return List.of(String.valueOf(e.getMessage()).replace(copy.toString(), audit.toString()));
      }
    } finally {
      for (Path file : files.disk().entries(copy)) {
        Files.delete(file);
      }
      Files.delete(copy);
    }
  }
}
