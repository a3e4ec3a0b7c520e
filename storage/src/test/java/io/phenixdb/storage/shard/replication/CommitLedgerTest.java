package io.phenixdb.storage.shard.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.CommitLedger.Presence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommitLedgerTest {
  private static final long LOG = 7;

  private final CommitLedger ledger = new CommitLedger();

  /** Logs an intent with another shard, when both have decided all earlier ones. */
  private Intent log(long timestamp, int other) {
    Intent intent =
        new Intent(-timestamp, timestamp, Map.of(1, timestamp - 1, other, timestamp - 1));
    ledger.add(Intent.of(intent.toRecord()));
    return intent;
  }

  @Test
  void onlyTheFirstDecisionCounts() {
    Intent committed = log(1, 2);
    Intent aborted = log(2, 2);
    ledger.decide(2, false);
    assertEquals(0, ledger.decidedThrough());
    ledger.decide(1, true);
    ledger.decide(1, false);
    ledger.decide(2, true);
    assertEquals(Presence.LOGGED, ledger.presence(committed));
    assertEquals(Presence.ABSENT, ledger.presence(aborted));
    assertEquals(Presence.ABSENT, ledger.presence(new Intent(99, 1, committed.participants())));
    assertEquals(2, ledger.ceiling());
  }

  @Test
  void aCommitIsKeptUntilEveryParticipantHasDecidedIt() {
    List<Intent> intents = new ArrayList<>();
    for (int timestamp = 1; timestamp <= 3 * CommitLedger.KEPT_INTENTS; timestamp++) {
      intents.add(log(timestamp, timestamp == 1 ? 3 : 2));
      ledger.decide(timestamp, true);
    }
    assertEquals(Presence.LOGGED, ledger.presence(intents.get(0)));
    assertEquals(Presence.FORGOTTEN, ledger.presence(intents.get(1)));
    assertEquals(Presence.LOGGED, ledger.presence(intents.get(2 * CommitLedger.KEPT_INTENTS)));
  }

  @Test
  void itsFileIsReadBackOrRefused() {
    Random random = new Random(43);
    for (int timestamp = 1; timestamp <= 200; timestamp++) {
      log(timestamp, 2 + random.nextInt(5));
      ledger.decide(1 + random.nextInt(timestamp), random.nextBoolean());
      byte[] file = ledger.encode(LOG);
      CommitLedger read = new CommitLedger();
      read.load(file, LOG + 1, "another log's");
      assertEquals(0, read.ceiling());
      read.load(file, LOG, "whole");
      assertEquals(ledger.undecided(), read.undecided());
      assertArrayEquals(file, read.encode(LOG));

      byte[] cut = Arrays.copyOf(file, random.nextInt(file.length));
      file[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
      for (byte[] damaged : List.of(file, cut)) {
        assertEquals(
            SqlState.DATA_CORRUPTED,
            assertThrows(
                    DatabaseException.class, () -> new CommitLedger().load(damaged, LOG, "damaged"))
                .state());
      }
    }
  }

  @Test
  void whatFollowsAnIntentWaitsForItsDecision() {
    ApplyQueue queue = new ApplyQueue();
    List<String> applied = new ArrayList<>();
    CompletableFuture<Void> proposal = new CompletableFuture<>();
    queue.add(log(1, 2), proposal, () -> applied.add("aborted"));
    queue.add(null, null, () -> applied.add("plain"));
    queue.add(log(3, 2), null, () -> applied.add("committed"));
    queue.decide(3, true, true);
    assertEquals(List.of(), applied);
    queue.decide(1, false, true);
    assertEquals(List.of("plain", "committed"), applied);
    assertTrue(proposal.isCompletedExceptionally());
  }
}
