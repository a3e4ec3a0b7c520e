package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.LogPositionCodec;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.engine.SharedLog.Member;
import io.phenixdb.storage.engine.SharedLog.MemberRole;
import io.phenixdb.storage.engine.SharedLog.Progress;
import io.phenixdb.storage.engine.StorageEngine;

/**
 * Rows of pg_stat_replication: at the leader one for each other machine. Places in the log are
 * numbers of entries, written as PostgreSQL writes its own.
 */
final class ReplicationRows {
  private final StorageEngine engine;
  private final ExecutionContext context;

  ReplicationRows(StorageEngine engine, ExecutionContext context) {
    this.engine = engine;
    this.context = context;
  }

  void replication(CatalogRows rows) {
    for (Progress node : engine.progress()) {
      for (Member member : engine.members()) {
        if (member.id().equals(node.id())) {
          add(rows, member, node);
        }
      }
    }
  }

  private void add(CatalogRows rows, Member member, Progress node) {
    int colon = member.address().lastIndexOf(':');
    boolean votes = member.role() != MemberRole.REPLICA;
    rows.add(
        "application_name",
        member.id(),
        "client_addr",
        member.address().substring(0, colon),
        "client_port",
        Integer.parseInt(member.address().substring(colon + 1)),
        "state",
        node.isStreaming() ? "streaming" : "catchup",
        "write_lsn",
        place(node.storedIndex()),
        "flush_lsn",
        place(node.storedIndex()),
        "replay_lsn",
        place(node.appliedIndex()),
        "write_lag",
        Interval.ofMicros(1000 * node.lagMillis()),
        "flush_lag",
        Interval.ofMicros(1000 * node.lagMillis()),
        "sync_priority",
        votes ? 1 : 0,
        "sync_state",
        votes ? "quorum" : "async",
        "reply_time",
        1000 * (context.statementStart().toEpochMilli() - node.silentMillis()));
  }

  private static String place(long index) {
    return LogPositionCodec.text(Math.max(0, index));
  }
}
