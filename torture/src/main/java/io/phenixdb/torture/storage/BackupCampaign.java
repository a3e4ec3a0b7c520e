package io.phenixdb.torture.storage;

import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.database.backup.BackupVerifier;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.Crash.Keep;
import io.phenixdb.torture.disk.DiskHistory;
import io.phenixdb.torture.disk.DiskMark;
import io.phenixdb.torture.disk.FaultPlan;
import io.phenixdb.torture.disk.SimulatedDisk;
import io.phenixdb.torture.workload.Verification;
import io.phenixdb.torture.workload.Verification.Finding;
import io.phenixdb.torture.workload.Verification.Kind;
import io.phenixdb.torture.workload.Workload;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Power failures, kills and failing disks while backups are taken, added to and restored.
 *
 * <p>Required: a folder that a backup was acknowledged for verifies without damage after any crash
 * and restores to the acknowledged state or a later one that was being taken; before the first
 * acknowledgement it may also say that it is no complete backup. A restored directory holds that
 * state or is no database. After a fault the database continues, and the next backup into the same
 * folder succeeds.
 */
public final class BackupCampaign implements Campaign {
  private static final Path BACKUP = Path.of("/disk/backup");
  private static final Path RESTORED = Path.of("/disk/restored");
  private static final Path ARCHIVE = Path.of("/disk/archive");
  private static final BackupProgress UNWATCHED = (done, total) -> {};
  private static final int CUTS_A_CASE = 30;
  private static final int FAULTS_A_CASE = 10;
  private static final Set<SqlState> INCOMPLETE =
      EnumSet.of(SqlState.UNDEFINED_FILE, SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
  private static final Set<SqlState> FAILED =
      EnumSet.of(SqlState.IO_ERROR, SqlState.DATA_CORRUPTED, SqlState.DISK_FULL);

  @Override
  public String name() {
    return "backups";
  }

  @Override
  public void run(long seed, Path work, Tally tally) {
    run(seed, 2 + new Random(seed).nextInt(3), CUTS_A_CASE, FAULTS_A_CASE, tally);
  }

  /**
   * Takes backups between steps of a workload and breaks them.
   *
   * @param backups taken one after the other into one folder
   * @param cuts crash points that are tried at most
   * @param faults calls to the disk that fail, at most
   */
  public void run(long seed, int backups, int cuts, int faults, Tally tally) {
    Run run = new Run(seed, backups, tally);
    DiskHistory history = run.record();
    double share = Math.min(1, cuts / (double) history.size());
    while (history.hasNext()) {
      String operation = history.advance();
      if (run.random.nextDouble() < share) {
        run.cut(history, operation);
      }
    }
    for (int i = 0; i < faults; i++) {
      run.fault();
    }
  }

  /** One workload with its backups. Confined to one thread. */
  private static final class Run {
    private final long seed;
    private final int backups;
    private final Tally tally;
    private final Random random;
    private final boolean archived;
    private final SimulatedDisk disk = SimulatedDisk.recording();
    private final Workload workload;

    Run(long seed, int backups, Tally tally) {
      this.seed = seed;
      this.backups = backups;
      this.tally = tally;
      this.random = new Random(seed ^ 0xBAC);
      this.archived = random.nextBoolean();
      this.workload = new Workload(seed, mark -> {});
    }

    private StorageEngine open(SimulatedDisk on) {
      StorageOptions options = Engines.options(Engines.DATABASE, Durability.ON);
      return DatabaseFiles.open(
          archived ? options.with(options.operations().withLogArchive(ARCHIVE)) : options,
          new DerivedIndexes(),
          on);
    }

    /** Marks tell the commits in the backup being taken, and those in the last one acknowledged. */
    DiskHistory record() {
      int taken = -1;
      disk.mark(new DiskMark(0, taken, 0));
      try (StorageEngine engine = open(disk)) {
        for (int i = 0; i < backups; i++) {
          for (int step = random.nextInt(6); step >= 0; step--) {
            workload.step(engine);
          }
          disk.mark(new DiskMark(workload.acknowledged(), taken, 0));
          engine.backup(BACKUP, UNWATCHED);
          taken = workload.acknowledged();
          disk.mark(new DiskMark(taken, taken, 0));
        }
      }
      return disk.history();
    }

    void cut(DiskHistory history, String operation) {
      DiskMark mark = history.mark();
      Keep names = Keep.values()[random.nextInt(Keep.values().length)];
      Crash crash =
          switch (random.nextInt(3)) {
            case 0 -> Crash.PROCESS;
            case 1 -> Crash.POWER_BARE;
            default -> new Crash(Keep.SOME, names, random.nextBoolean() ? 512 : 4096);
          };
      SimulatedDisk left = history.crashed(crash, random, false);
      String where = crash + " after " + operation + " with " + mark + ", seed " + seed;
      report(
          crash.equals(Crash.PROCESS) ? "process crash" : "power failure",
          where,
          restored(
              left, Math.max(0, mark.acknowledged()), mark.started(), mark.acknowledged() < 0));
      report("backup taken after a crash", where, backedUpAgain(left));
      if (random.nextInt(8) == 0 && mark.acknowledged() >= 0) {
        cutRestore(history.crashed(crash, random, true), where);
      }
    }

    private void report(String outcome, String where, Finding finding) {
      if (finding.right()) {
        tally.count(outcome);
      } else {
        tally.fail(finding.kind().name(), outcome + ", " + where + ": " + finding.problem());
      }
    }

    /** Verifies and restores what is in the folder. */
    private Finding restored(SimulatedDisk left, int least, int most, boolean mayBeIncomplete) {
      try {
        BackupVerifier.verify(readable(left), BACKUP, UNWATCHED);
      } catch (DatabaseException e) {
        return mayBeIncomplete && INCOMPLETE.contains(e.state())
            ? new Finding(Kind.RIGHT, "")
            : new Finding(Kind.LOST, "the backup is refused: " + e);
      }
      try {
        restore(left);
        return holds(left, least, most);
      } catch (DatabaseException e) {
        return new Finding(Kind.LOST, "the backup cannot be restored: " + e);
      }
    }

    /** The backup, decrypted if it is encrypted. */
    private static Encryption readable(SimulatedDisk left) {
      return Encryption.found(left, BACKUP, "", false);
    }

    private static void restore(SimulatedDisk left) {
      var unused =
          BackupRestore.restore(
              readable(left),
              new BackupRestore.Request(BACKUP, RESTORED, List.of(), null),
              UNWATCHED);
    }

    private Finding holds(SimulatedDisk left, int least, int most) {
      try (StorageEngine engine =
          DatabaseFiles.open(
              Engines.options(RESTORED, Durability.ON), new DerivedIndexes(), left)) {
        return Verification.holds(engine, workload.states(), least, most);
      }
    }

    /** The database itself recovers, and backs up into the same folder whatever is in it. */
    private Finding backedUpAgain(SimulatedDisk left) {
      try (StorageEngine engine = open(left)) {
        engine.backup(BACKUP, UNWATCHED);
        var unused = BackupVerifier.verify(readable(left), BACKUP, UNWATCHED);
        return new Finding(Kind.RIGHT, "");
      } catch (DatabaseException e) {
        return new Finding(Kind.INCONSISTENT, "no backup can be added: " + e);
      }
    }

    /** Crashes a restore: what it leaves is no database, or the whole one. */
    private void cutRestore(SimulatedDisk whole, String where) {
      restore(whole);
      DiskHistory history = whole.history();
      double share = 8.0 / history.size();
      while (history.hasNext()) {
        String operation = history.advance();
        if (random.nextDouble() < share) {
          Crash crash = new Crash(Keep.SOME, Keep.SOME, 512);
          report(
              "power failure during a restore",
              operation + ", " + where,
              wholeOrNothing(history.crashed(crash, random, false)));
        }
      }
    }

    private Finding wholeOrNothing(SimulatedDisk left) {
      try {
        return holds(left, 0, workload.acknowledged());
      } catch (DatabaseException e) {
        return INCOMPLETE.contains(e.state())
            ? new Finding(Kind.RIGHT, "")
            : new Finding(Kind.INCONSISTENT, "the restored directory is neither: " + e);
      }
    }

    /** Fails a call of one more backup, after another step. */
    void fault() {
      SimulatedDisk left = disk.crashed(Crash.PROCESS, random, false);
      try (StorageEngine engine = open(left)) {
        FaultAtCall counter = new FaultAtCall(-1, false);
        SimulatedDisk probe = disk.crashed(Crash.PROCESS, random, false);
        probe.setFaults(counter);
        try (StorageEngine counted = open(probe)) {
          long before = counter.calls();
          counted.backup(BACKUP, UNWATCHED);
          FaultAtCall fault =
              new FaultAtCall(
                  random.nextInt((int) (counter.calls() - before)), random.nextInt(3) == 0);
          Finding finding = failing(engine, left, fault);
          report("fault survived", fault.failed() + ", seed " + seed, finding);
        }
      }
    }

    private Finding failing(StorageEngine engine, SimulatedDisk left, FaultAtCall fault) {
      @Nullable DatabaseException failure = null;
      left.setFaults(fault);
      try {
        engine.backup(BACKUP, UNWATCHED);
      } catch (DatabaseException e) {
        failure = e;
      }
      left.setFaults(FaultPlan.NONE);
      if (failure != null && !FAILED.contains(failure.state())) {
        return new Finding(Kind.INCONSISTENT, fault.failed() + " gave " + failure);
      }
      int taken = workload.acknowledged();
      Finding finding = restored(left.crashed(Crash.PROCESS, random, false), taken, taken, false);
      if (!finding.right()) {
        return finding;
      }
      try {
        engine.backup(BACKUP, UNWATCHED);
        return restored(left, taken, taken, false);
      } catch (DatabaseException e) {
        return new Finding(Kind.INCONSISTENT, "no backup after " + fault.failed() + ": " + e);
      }
    }
  }
}
