package io.phenixdb.cluster.transport;

import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/**
 * The follower's end of a shared stream. It answers a batch when Ratis has answered all its
 * requests. It takes Ratis's locks, so no network thread may call it.
 */
public record AppendReceiver(
    NodeChannel channel,
    Function<AppendEntriesRequestProto, CompletableFuture<AppendEntriesReplyProto>> server)
    implements NodeChannel.Receiver {
  private static final byte[] REFUSED = {};

  @Override
  public void receive(byte[] message) {
    AppendBatch requests;
    try {
      requests = AppendBatch.decode(message);
    } catch (DatabaseException invalid) {
      channel.close();
      return;
    }
    byte[][] replies = new byte[requests.parts().size()][];
    CompletableFuture<?>[] answered = new CompletableFuture<?>[replies.length];
    Arrays.setAll(
        answered,
        i ->
            append(requests.parts().get(i))
                .handle((reply, failure) ->
                    replies[i] = failure == null ? reply.toByteArray() : REFUSED));
    var unused =
        CompletableFuture.allOf(answered)
            .thenRun(() -> channel.send(new AppendBatch(requests.id(), List.of(replies)).encode()));
  }

  private CompletableFuture<AppendEntriesReplyProto> append(byte[] bytes) {
    try {
      return server.apply(AppendEntriesRequestProto.parseFrom(bytes));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void end(String reason) {}
}
