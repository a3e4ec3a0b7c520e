package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The journal of shard 0, which has no changes of the rows on other shards. Thread-safe. */
record ShardedJournal(EventJournal first, Supplier<Catalog> catalog) implements EventJournal {
  @Override
  public void changes(FeedRequest request, ChangeConsumer consumer) {
    if (catalog.get().sharding().isPartitioned(request.tableId())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the change feed is not supported for a table with a distribution key");
    }
    first.changes(request, consumer);
  }

  @Override
  public boolean auditing() {
    return first.auditing();
  }

  @Override
  public boolean feeding() {
    return first.feeding();
  }

  @Override
  public void audit(String kind, String actor, String detail) {
    first.audit(kind, actor, detail);
  }

  @Override
  public List<AuditEvent> auditTrail() {
    return first.auditTrail();
  }

  @Override
  public long lastChange(long tableId) {
    return first.lastChange(tableId);
  }

  @Override
  public boolean awaitChange(long tableId, long seen, long nanos) {
    return first.awaitChange(tableId, seen, nanos);
  }

  @Override
  public boolean recordingAccesses() {
    return first.recordingAccesses();
  }

  @Override
  public void accesses(Consumer<AccessEvent> consumer) {
    first.accesses(consumer);
  }

  @Override
  public long droppedAccesses() {
    return first.droppedAccesses();
  }
}
