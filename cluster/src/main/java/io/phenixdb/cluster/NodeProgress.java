package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/** The replication progress of the followers, as the leader's Ratis server knows it. Stateless. */
final class NodeProgress {
  private NodeProgress() {}

  /** A row for each other node; none where this one does not lead. */
  static List<Progress> of(RaftServer.Division division, AppliedTimes times) {
    DivisionInfo info = division.getInfo();
    long[] stored = info.getFollowerMatchIndices();
    List<ServerRpcProto> answers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    if (stored == null || stored.length != answers.size()) {
      return List.of(); // It does not lead, or the nodes are just being changed.
    }
    Map<String, Long> applied = new HashMap<>();
    for (CommitInfoProto commit : division.getCommitInfos()) {
      applied.put(commit.getServer().getId().toStringUtf8(), commit.getCommitIndex());
    }
    long agreed = division.getRaftLog().getLastCommittedIndex();
    List<Progress> all = new ArrayList<>();
    for (int i = 0; i < stored.length; i++) {
      String id = answers.get(i).getId().getId().toStringUtf8();
      all.add(
          new Progress(
              id,
              stored[i],
              applied.getOrDefault(id, -1L),
              Math.max(0, agreed - stored[i]),
              times.lagMillis(stored[i]),
              answers.get(i).getLastRpcElapsedTimeMs()));
    }
    return all;
  }
}
