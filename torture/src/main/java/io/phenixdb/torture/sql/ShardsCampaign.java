package io.phenixdb.torture.sql;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.FaultPlan;
import io.phenixdb.torture.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Concurrent sessions run a {@link Bank} while shards are added and split, and tables are
 * redistributed. Then the power fails, or the disk of one shard fails before that.
 *
 * <p>Required: every snapshot is consistent, before and after recovery; no acknowledged transfer is
 * lost; and no value of a sequence is handed out twice.
 */
final class ShardsCampaign implements Campaign {
  private static final int LIVES_A_CASE = 12;
  private static final int WORKERS = 4;
  private static final int MOST_SHARDS = 7;

  /** What a statement gets that has met another session's. */
  private static final Set<SqlState> CONFLICTS =
      Set.of(
          SqlState.SERIALIZATION_FAILURE,
          SqlState.DEADLOCK_DETECTED,
          SqlState.UNIQUE_VIOLATION,
          SqlState.FOREIGN_KEY_VIOLATION);

  private static final Set<SqlState> DISK_FAULTS =
      Set.of(SqlState.IO_ERROR, SqlState.DISK_FULL, SqlState.TRANSACTION_RESOLUTION_UNKNOWN);

  @Override
  public String name() {
    return "shards";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws InterruptedException {
    run(seed, LIVES_A_CASE, work, tally);
  }

  void run(long seed, int lives, Path work, Tally tally) throws InterruptedException {
    Random random = new Random(seed);
    StorageOptions storage =
        new StorageOptions(
            work.resolve("db"), true, Durability.ON, 1, 1_024, null, false, Clock.systemUTC());
    DatabaseOptions options =
        new DatabaseOptions(storage, DatabaseOptions.inMemory().memoryBytes());
    Bank bank = new Bank();
    Remains remains = new Remains(SimulatedDisk.forgetful(), Set.of());
    for (int life = 0; life < lives && tally.failed() == 0; life++) {
      try (Database database =
              EmbeddedDatabase.over(
                  DatabaseFiles.open(storage, new DerivedIndexes(), remains.disk()), options);
          Session session = database.connect("tester")) {
        if (life == 0) {
          Bank.create(session);
        }
        Life current =
            new Life(database, bank, remains.disk(), tally, "seed " + seed + ", life " + life);
        current.verify(session, remains.acknowledged());
        remains = current.run(session, random);
      }
    }
  }

  /** What a crash has left, and the transfers that it must hold. */
  private record Remains(SimulatedDisk disk, Set<String> acknowledged) {}

  /** One opening of the database, up to its crash. */
  private static final class Life {
    private final Database database;
    private final Bank bank;
    private final SimulatedDisk disk;
    private final Tally tally;
    private final String place;
    private final CompletableFuture<Remains> crash = new CompletableFuture<>();
    private volatile boolean faulty;

    Life(Database database, Bank bank, SimulatedDisk disk, Tally tally, String place) {
      this.database = database;
      this.bank = bank;
      this.disk = disk;
      this.tally = tally;
      this.place = place;
    }

    void verify(Session session, Set<String> acknowledged) {
      List<String> ledger = Bank.ledger(session);
      Set<String> lost = new TreeSet<>(acknowledged);
      ledger.forEach(lost::remove);
      report("LOST", lost);
      report("INCONSISTENT", Bank.violations(session));
      report("DAMAGED", SessionRows.of(session, "CHECK DATABASE"));
      String next =
          SessionRows.of(session, "SELECT nextval(pg_get_serial_sequence('ledger', 'id'))")
              .getFirst();
      report("SEQUENCE", SessionRows.of(session, "SELECT id FROM ledger WHERE id >= " + next));
      bank.reset(ledger);
    }

    private void report(String outcome, Collection<String> findings) {
      if (!findings.isEmpty()) {
        tally.fail(outcome, place + ": " + findings);
      }
    }

    Remains run(Session session, Random random) throws InterruptedException {
      planFaults(new Random(random.nextLong()));
      List<Thread> workers = new ArrayList<>();
      for (int i = 0; i < WORKERS; i++) {
        Random own = new Random(random.nextLong());
        workers.add(Thread.ofPlatform().start(() -> work(own)));
      }
      for (int step = 0; step < 6 && !crash.isDone(); step++) {
        int[] owners = database.engine().catalog().sharding().layout().shards().owners();
        String sql = Bank.administration(random, owners);
        if (owners.length < MOST_SHARDS || !sql.matches("ALTER DATABASE (ADD|SPLIT).*")) {
          attempt(session, "administration", () -> SessionRows.of(session, sql));
        }
      }
      for (Thread worker : workers) {
        worker.join();
      }
      tally.count("crashes");
      return crash.join();
    }

    /** The power fails at a random call of the disk. Shortly before, one shard's log may fail. */
    private void planFaults(Random random) {
      int crashAt = random.nextInt(100, 900);
      int failFrom = random.nextInt(3) == 0 ? crashAt - random.nextInt(100) : Integer.MAX_VALUE;
      Path failing = Sharding.folder(Path.of("db"), random.nextInt(3)).resolve("wal");
      AtomicInteger calls = new AtomicInteger();
      disk.setFaults((call, path) -> {
        int count = calls.incrementAndGet();
        if (count == crashAt) {
          powerFails(random);
        } else if (count > failFrom
            && (call == FaultPlan.Call.WRITE || call == FaultPlan.Call.FORCE)
            && requireNonNull(path.getParent()).endsWith(failing)) {
          faulty = true;
          throw new IOException("an injected fault");
        }
      });
    }

    private void powerFails(Random random) {
      Set<String> acknowledged = bank.acknowledged();
      crash.complete(
          new Remains(
              disk.crashed(new Crash(Crash.Keep.SOME, Crash.Keep.SOME, 512), random, false),
              acknowledged));
    }

    private void work(Random random) {
      try (Session session = database.connect("tester")) {
        for (int afterFault = 0;
            afterFault < 20 && !crash.isDone() && tally.failed() == 0;
            afterFault += faulty ? 1 : 0) {
          switch (random.nextInt(10)) {
            case 0 ->
                attempt(session, "audits", () -> report("INCONSISTENT", Bank.violations(session)));
            case 1, 2, 3, 4 -> attempt(session, "notes", () -> Bank.annotate(session, random));
            default -> attempt(session, "transfers", () -> bank.transfer(session, random));
          }
        }
      } catch (RuntimeException | AssertionError e) {
        tally.fail("BROKEN", place + ": " + e + " at " + List.of(e.getStackTrace()));
      } finally {
        if (!crash.isDone()) {
          powerFails(random);
        }
      }
    }

    private void attempt(Session session, String kind, Runnable action) {
      try {
        action.run();
        tally.count(kind);
      } catch (DatabaseException e) {
        if (!CONFLICTS.contains(e.state()) && !(faulty && DISK_FAULTS.contains(e.state()))) {
          tally.fail("BROKEN", place + ": " + e + " at " + List.of(e.getStackTrace()));
        }
        tally.count(CONFLICTS.contains(e.state()) ? "conflicts" : "refused after a disk fault");
        SessionRows.of(session, "ROLLBACK");
      }
    }
  }
}
