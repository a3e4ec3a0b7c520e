package io.phenixdb.cluster.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.engine.NodeChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Test;

class AppendReceiverTest {
  private final List<CompletableFuture<AppendEntriesReplyProto>> appends = new ArrayList<>();
  private final List<AppendBatch> replies = new ArrayList<>();
  private int closings;

  private final NodeChannel channel =
      new NodeChannel() {
        @Override
        public void send(byte[] message) {
          replies.add(AppendBatch.decode(message));
        }

        @Override
        public boolean isCurrent() {
          return true;
        }

        @Override
        public void close() {
          closings++;
        }
      };

  private final AppendReceiver receiver =
      new AppendReceiver(
          channel,
          _ -> {
            appends.add(new CompletableFuture<>());
            return appends.getLast();
          });

  private static byte[] batch(long id, int requests) {
    byte[] request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(3).build().toByteArray();
    return new AppendBatch(id, Collections.nCopies(requests, request)).encode();
  }

  private static AppendEntriesReplyProto reply(long matchIndex) {
    return AppendEntriesReplyProto.newBuilder().setMatchIndex(matchIndex).build();
  }

  @Test
  void aBatchIsAnsweredInItsOwnOrderAndDelaysNoOther() {
    receiver.receive(batch(1, 3));
    receiver.receive(batch(2, 1));
    appends.get(3).complete(reply(40));
    appends.get(2).complete(reply(30));
    appends.get(1).completeExceptionally(new IOException("the log is closed"));
    assertEquals(List.of(2L), replies.stream().map(AppendBatch::id).toList());
    appends.get(0).complete(reply(10));
    assertArrayEquals(
        new byte[][] {reply(10).toByteArray(), {}, reply(30).toByteArray()},
        replies.getLast().parts().toArray());
  }

  @Test
  void aDamagedBatchIsAnsweredOrEndsTheStream() {
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    byte[] valid = batch(7, 4);
    for (int sent = 1; sent <= 1_000; sent++) {
      byte[] damaged = Arrays.copyOf(valid, 1 + random.nextInt(valid.length));
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      receiver.receive(damaged);
      appends.forEach(append -> append.complete(reply(1)));
      appends.clear();
      assertEquals(sent, replies.size() + closings);
    }
  }
}
