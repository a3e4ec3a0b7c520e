package io.phenixdb.torture.storage;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.Crash.Keep;
import io.phenixdb.torture.disk.FillableDisk;
import io.phenixdb.torture.disk.PowerCutDisk;
import io.phenixdb.torture.workload.Rows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;

/**
 * A database with change feed and audit trail, whose disk fills up, whose clock jumps, whose power
 * fails, and whose process is killed: what that leaves of its directory is opened again in this
 * process, so that each process has the id of the one before, as in a container.
 *
 * <p>Required: the feed has every change once in commit order, the audit trail has all DDL, {@code
 * CHECK DATABASE} finds nothing, and a full disk raises 53100 until space is freed.
 */
public final class JournalCampaign implements Campaign {
  private static final int STEPS = 60;
  private static final int KEYS = 50;

  @Override
  public String name() {
    return "journal";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws IOException {
    new Run(seed, work, tally).run();
  }

  /** One database and what its journal must tell. Confined to one thread. */
  private static final class Run {
    private final long seed;
    private final Random random;
    private final Path work;
    private final Tally tally;
    private final PowerCutDisk files = new PowerCutDisk();
    private final FillableDisk disk = new FillableDisk(files);
    private final JumpingClock clock = new JumpingClock();
    private final TreeSet<Long> keys = new TreeSet<>();
    private final List<String> changes = new ArrayList<>();
    private int definitions;
    private int crashes;
    private boolean full;
    private StorageEngine engine;

    Run(long seed, Path work, Tally tally) {
      this.seed = seed;
      this.random = new Random(seed);
      this.work = work;
      this.tally = tally;
      this.engine = open(directory());
    }

    private Path directory() {
      return work.resolve("db" + crashes);
    }

    private StorageEngine open(Path directory) {
      StorageOptions options =
          new StorageOptions(directory, true, Durability.ON, 10, 1024, null, false, clock);
      JournalOptions journal = JournalOptions.off().withAudit(true).withChanges(true);
      return DatabaseFiles.open(
          options.with(OperationOptions.defaults().withJournal(journal)),
          new DerivedIndexes(),
          disk);
    }

    void run() throws IOException {
      try {
        define(new CatalogChange.CreateTable(KillWriter.NUMBERS));
        for (int i = 0; i < STEPS; i++) {
          step(random.nextInt(100));
        }
        setFull(false);
        verify("at the end");
      } finally {
        disk.setFull(false);
        engine.close();
      }
      engine = open(directory());
      verify("after reopening");
      engine.close();
    }

    private void step(int choice) throws IOException {
      if (choice < 55) {
        change();
      } else if (choice < 60) {
        define(new CatalogChange.CreateSchema("s" + definitions));
      } else if (choice < 70) {
        clock.jump(random);
      } else if (choice < 78) {
        setFull(!full);
      } else if (choice < 84) {
        attempt("checkpoint", engine::checkpoint);
      } else if (choice < 88) {
        attempt("backup", () -> engine.backup(work.resolve("backup"), (done, total) -> {}));
      } else if (choice < 92) {
        crash();
      } else if (choice < 95) {
        engine.close();
        engine = open(directory());
      } else {
        verify("meanwhile");
      }
    }

    private void setFull(boolean value) {
      full = value;
      disk.setFull(value);
    }

    /** Does what may fail while the disk is full, and only then. */
    private boolean attempt(String what, Runnable action) {
      try {
        action.run();
        tally.count(full ? "done on a full disk" : "done");
        return true;
      } catch (DatabaseException e) {
        if (full && e.state() == SqlState.DISK_FULL) {
          tally.count("53100");
        } else {
          tally.fail("WRONG", what + " fails, disk full: " + full + ", seed " + seed + ": " + e);
        }
        return false;
      }
    }

    private void define(CatalogChange change) {
      boolean done =
          attempt(
              "a definition",
              () -> {
                try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
                  transaction.change(change);
                  transaction.commit();
                }
              });
      definitions += done ? 1 : 0;
    }

    private void change() {
      long key = random.nextInt(KEYS);
      boolean there = keys.contains(key);
      TableDefinition table = KillWriter.NUMBERS;
      boolean done =
          attempt(
              "a change",
              () -> {
                try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
                  if (there) {
                    long row = transaction.read(table).lookupLong(0, key);
                    transaction.delete(table, new long[] {row}, 1);
                  } else {
                    transaction.insert(table, Rows.batch(table, List.of(List.of(key))));
                  }
                  transaction.commit();
                }
              });
      if (done) {
        changes.add((there ? "-" : "+") + key);
        boolean unused = there ? keys.remove(key) : keys.add(key);
      }
    }

    /** Continues with the files that a killed process would leave. */
    private void crash() throws IOException {
      Path killed = directory();
      crashes++;
      Crash crash =
          switch (random.nextInt(3)) {
            case 0 -> Crash.PROCESS;
            case 1 -> Crash.POWER_BARE;
            default -> new Crash(Keep.SOME, Keep.SOME, 4096);
          };
      files.cut(killed, directory(), crash, random);
      engine.close();
      engine = open(directory());
      tally.count(crash.equals(Crash.PROCESS) ? "kills" : "power failures");
    }

    private void verify(String when) {
      if (full) {
        return;
      }
      List<String> told = new ArrayList<>();
      engine
          .journal()
          .changes(
              KillWriter.NUMBERS.id(),
              0,
              (index, timestamp, tables) -> {
                tell("-", tables.removed(), told);
                tell("+", tables.added(), told);
              });
      long audited =
          engine.journal().auditTrail().stream()
              .filter(event -> event.kind().equals("DEFINITION"))
              .count();
      List<String> problems = engine.check().problems();
      if (!told.equals(changes)) {
        tally.fail(
            "LOST", when + ", seed " + seed + ": the feed tells " + told + ", not " + changes);
      } else if (audited != definitions || !problems.isEmpty()) {
        tally.fail(
            "INCONSISTENT",
            when + ", seed " + seed + ": " + audited + " of " + definitions + ", " + problems);
      } else {
        tally.count("right " + when);
      }
    }

    private static void tell(String sign, List<ChangedRows> batches, List<String> told) {
      for (ChangedRows batch : batches) {
        Rows.lists(batch.rows())
            .forEach(row -> told.add(sign + Objects.requireNonNull(row.getFirst())));
      }
    }
  }
}
