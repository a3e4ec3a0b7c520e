package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShardWireTest {
  private static final ShardRequest.Reply REPLY =
      new ShardRequest.Reply(
          new NodeReport(
              "a",
              true,
              Map.of(
                  3,
                  new NodeReport.Replica(
                      new GroupState(
                          "n1",
                          1,
                          2,
                          true,
                          3,
                          true,
                          List.of("n1", "n2"),
                          List.of("n3"),
                          new GroupState.Invitation(4, "n4", false)),
                      true,
                      5,
                      new ShardUsage(6, 7, 8, 9),
                      0,
                      null))),
          null,
          "");

  @Test
  void aReplyIsReadAsItWasWritten() {
    assertEquals(
        REPLY,
        ShardWire.decode(
            ShardRequest.Reply.class, ShardWire.encode(ShardRequest.Reply.class, REPLY)));
  }

  @Test
  void anotherVersionIsRefused() {
    byte[] bytes = ShardWire.encode(ShardRequest.class, new ShardRequest.Drain());
    bytes[0]++;
    assertEquals(
        SqlState.FEATURE_NOT_SUPPORTED,
        assertThrows(DatabaseException.class, () -> ShardWire.decode(ShardRequest.class, bytes))
            .state());
  }

  @Test
  void damagedBytesGiveAReplyOrAClearError() {
    for (int seed = 0; seed < 2000; seed++) {
      Random random = new Random(seed);
      byte[] bytes = ShardWire.encode(ShardRequest.Reply.class, REPLY);
      bytes[random.nextInt(1, bytes.length)] = (byte) random.nextInt();
      int length = seed % 2 == 0 ? bytes.length : random.nextInt(1, bytes.length);
      try {
        assertNotNull(ShardWire.decode(ShardRequest.Reply.class, Arrays.copyOf(bytes, length)));
      } catch (DatabaseException e) {
        assertEquals(SqlState.DATA_CORRUPTED, e.state(), "seed " + seed);
      }
    }
  }

  @Test
  void requestsToShardZeroKeepTheirForm() {
    assertEquals(
        "keep n1 7",
        new String(new NodeService.Request(0, "keep n1 7").toBytes(), StandardCharsets.UTF_8));
    NodeService.Request request = new NodeService.Request(12, "");
    assertEquals(request, NodeService.Request.of(request.toBytes()));
  }
}
