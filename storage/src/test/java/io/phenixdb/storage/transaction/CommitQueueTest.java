package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommitQueueTest {
  private final CommitQueue queue = new CommitQueue();
  private final Deque<Runnable> threads = new ArrayDeque<>();
  private final List<String> turns = new ArrayList<>();

  private CommitQueue.Ticket enter(long timestamp) {
    return requireNonNull(queue.tryEnter(() -> timestamp, threads::add));
  }

  private void place(CommitQueue.Ticket ticket, long timestamp, String name) {
    queue.place(
        ticket,
        timestamp,
        () -> {
          turns.add(name);
          queue.leave(ticket);
        });
    runThreads();
  }

  private void runThreads() {
    while (!threads.isEmpty()) {
      threads.remove().run();
    }
  }

  @Test
  void aCommitWaitsForAnEarlierProposalUntilThatMovesBehindIt() {
    CommitQueue.Ticket first = enter(10);
    place(enter(20), 20, "second");
    assertEquals(List.of(), turns);
    place(first, 30, "first");
    assertEquals(List.of("second", "first"), turns);
  }

  @Test
  void aWithdrawalLetsLaterCommitsGoOn() {
    CommitQueue.Ticket first = enter(10);
    place(enter(20), 25, "second");
    assertTrue(queue.tryWithdraw(first));
    runThreads();
    assertEquals(List.of("second"), turns);
  }

  @Test
  void aTurnLastsUntilItsCommitLeaves() {
    CommitQueue.Ticket first = enter(10);
    CommitQueue.Ticket second = enter(20);
    assertFalse(queue.tryBegin(second));
    assertTrue(queue.tryBegin(first));
    place(second, 20, "second");
    assertFalse(queue.tryWithdraw(first));
    assertEquals(List.of(), turns);
    queue.leave(first);
    runThreads();
    assertEquals(List.of("second"), turns);
  }

  @Test
  void aClosedQueueEmptiesAndOpensWhenAllHaveReopenedIt() {
    CommitQueue.Ticket first = enter(10);
    queue.close();
    queue.close();
    assertFalse(queue.awaitEmpty(0));
    place(first, 15, "first");
    assertTrue(queue.awaitEmpty(0));
    queue.reopen();
    assertNull(queue.tryEnter(() -> 20, threads::add));
    queue.reopen();
    assertNotNull(queue.tryEnter(() -> 20, threads::add));
  }

  @Test
  void aCommitCannotMoveBeforeItsProposal() {
    CommitQueue.Ticket ticket = enter(10);
    assertThrows(IllegalArgumentException.class, () -> place(ticket, 9, "early"));
  }

  @Test
  void allShardsRunTheirCommitsInTimestampOrderHoweverMessagesAreDelayed() {
    long seed = Long.getLong("phenix.test.seed", 1);
    Random random = new Random(seed);
    List<Shard> shards = IntStream.range(0, Shard.COUNT).mapToObj(Shard::new).toList();
    List<Runnable> messages = new ArrayList<>();
    int parts = 0;
    for (int commit = 0; commit < 2_000; commit++) {
      List<Shard> participants = shards.stream().filter(_ -> random.nextBoolean()).toList();
      Map<Shard, CommitQueue.Ticket> votes = new HashMap<>();
      for (Shard shard : participants) {
        messages.add(() -> {
          votes.put(shard, shard.enter(messages));
          if (votes.size() == participants.size()) {
            long agreed =
                votes.values().stream()
                    .mapToLong(CommitQueue.Ticket::timestamp)
                    .max()
                    .orElseThrow();
            votes.forEach((each, ticket) -> messages.add(() -> each.place(ticket, agreed)));
          }
        });
      }
      parts += participants.size();
    }
    while (!messages.isEmpty()) {
      messages.remove(random.nextInt(messages.size())).run();
    }
    for (Shard shard : shards) {
      assertEquals(shard.log.stream().sorted().distinct().toList(), shard.log, "seed " + seed);
    }
    assertEquals(parts, shards.stream().mapToInt(shard -> shard.log.size()).sum(), "seed " + seed);
  }

  private static final class Shard {
    static final int COUNT = 4;

    final List<Long> log = new ArrayList<>();
    private final CommitQueue queue = new CommitQueue();
    private final int number;
    private long clock;

    Shard(int number) {
      this.number = number;
    }

    CommitQueue.Ticket enter(List<Runnable> messages) {
      clock = (clock / COUNT + 1) * COUNT + number;
      return requireNonNull(queue.tryEnter(() -> clock, messages::add));
    }

    void place(CommitQueue.Ticket ticket, long timestamp) {
      clock = Math.max(clock, timestamp);
      queue.place(
          ticket,
          timestamp,
          () -> {
            log.add(timestamp);
            queue.leave(ticket);
          });
    }
  }
}
