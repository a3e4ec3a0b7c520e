package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower has the newest entry, but its acknowledgement is lost with a broken stream. */
@Tag("long")
class LostAcknowledgementTest {
  @TempDir Path folder;

  @Test
  void theLeaderSendsTheEntryAgain() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(2_000);
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t (n INT, digest TEXT)");
      int leader = nodes.leader();
      nodes.close((leader + 1) % 3);
      RaftServer.Division follower = nodes.log((leader + 2) % 3).client().division();
      AtomicBoolean isRepeated = new AtomicBoolean();
      CodeInjectionForTesting.put(
          GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
          (_, _, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto request
                && hasEntriesFor(follower, request)) {
              if (request.getEntries(0).getIndex() < follower.getRaftLog().getNextIndex()) {
                isRepeated.set(true);
              } else {
                // The gate then breaks the stream, whose request has entries that are being synced.
                var _ =
                    assertDoesNotThrow(() -> follower.getRaftServer().appendEntriesAsync(request));
              }
            }
            return true;
          });
      try {
        // Such an entry is too large for the shared stream.
        String insert =
            "INSERT INTO t SELECT n, md5(random()::text) FROM generate_series(1, 12000) g (n)";
        LocalNodes.waitUntil(() -> {
          assertEquals(12_000, nodes.run(leader, insert));
          return isRepeated.get();
        });
      } finally {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
      }
    }
  }

  private static boolean hasEntriesFor(
      RaftServer.Division follower, AppendEntriesRequestProto request) {
    return request.getServerRequest().getReplyId().equals(follower.getId().toByteString())
        && request
            .getServerRequest()
            .getRaftGroupId()
            .getId()
            .equals(follower.getGroup().getGroupId().toByteString())
        && request.getEntriesCount() > 0;
  }
}
