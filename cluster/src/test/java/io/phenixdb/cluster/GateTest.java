package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

class GateTest {
  private final RaftGroupId group = RaftGroupId.randomId();

  private AppendEntriesRequestProto entries(long... indexes) {
    AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder();
    request.getServerRequestBuilder().getRaftGroupIdBuilder().setId(group.toByteString());
    for (long index : indexes) {
      request.addEntriesBuilder().setIndex(index);
    }
    return request.build();
  }

  @Test
  void entriesAreNotTakenAgainBeforeTheirSync() {
    Gate gate = new Gate();
    assertFalse(gate.admits(entries()));
    gate.open(group, _ -> {}, index -> index <= 5, () -> false);
    assertFalse(gate.admits(entries(5, 6)));
    assertTrue(gate.admits(entries(6)));
    assertTrue(gate.admits(entries()));
  }

  @Test
  void aFollowerThatAwaitsABusyLeaderRefusesOnlyPreVotes() {
    RequestVoteRequestProto.Builder vote = RequestVoteRequestProto.newBuilder();
    vote.getServerRequestBuilder().getRaftGroupIdBuilder().setId(group.toByteString());
    Gate gate = new Gate();
    gate.open(group, _ -> {}, _ -> false, () -> true);
    assertTrue(gate.admits(vote.build()));
    assertFalse(gate.admits(vote.setPreVote(true).build()));
    gate.open(group, _ -> {}, _ -> false, () -> false);
    assertTrue(gate.admits(vote.build()));
  }

  @Test
  void aRepeatOnAnotherStreamWaitsForTheFirstAppend() throws InterruptedException {
    Gate gate = new Gate();
    AtomicInteger appended = new AtomicInteger();
    gate.open(group, _ -> {}, _ -> appended.get() > 0, () -> false);
    Thread repeat = new Thread(() -> append(gate, appended::incrementAndGet));
    append(
        gate,
        () -> {
          repeat.start();
          while (repeat.isAlive() && repeat.getState() != Thread.State.BLOCKED) {
            Thread.onSpinWait();
          }
          appended.incrementAndGet();
        });
    repeat.join();
    assertEquals(1, appended.get());
  }

  private void append(Gate gate, Runnable store) {
    Object server =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RaftServer.class},
            (_, _, _) -> {
              store.run();
              return new CompletableFuture<>();
            });
    var _ = gate.append(entries(1), (RaftServer) server);
  }
}
