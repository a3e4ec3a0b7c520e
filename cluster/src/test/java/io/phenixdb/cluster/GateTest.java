package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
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
    gate.open(group, _ -> {}, index -> index <= 5);
    assertFalse(gate.admits(entries(5, 6)));
    assertTrue(gate.admits(entries(6)));
    assertTrue(gate.admits(entries()));
  }
}
