package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.ServerAudit;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The journal of shard 0, with the change feeds of all shards. Thread-safe. */
record ShardedJournal(EventJournal first, Supplier<Catalog> catalog, ShardFeeds feeds)
    implements EventJournal {
  /** The feeds to merge, or null if shard 0 answers alone. */
  private @Nullable ShardFeeds merging() {
    return first.feeding() && catalog.get().sharding().hasShards() ? feeds : null;
  }

  @Override
  public void changes(FeedRequest request, ChangeConsumer consumer) {
    if (merging() instanceof ShardFeeds all) {
      all.changes(request, consumer);
      return;
    }

    first.changes(request, consumer);
    if (request.tableIds().stream().anyMatch(catalog.get().sharding()::isPartitioned)) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "the table was distributed while its changes were read; run the transaction again");
    }
  }

  @Override
  public @Nullable PublicationFeed publications() {
    return first.publications();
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
  public @Nullable ServerAudit serverAudit() {
    return first.serverAudit();
  }

  @Override
  public long lastChange(long tableId) {
    return merging() instanceof ShardFeeds all
        ? all.lastChange(tableId)
        : first.lastChange(tableId);
  }

  @Override
  public boolean awaitChange(long tableId, long seen, long nanos) {
    return merging() instanceof ShardFeeds all
        ? all.awaitChange(tableId, seen, nanos)
        : first.awaitChange(tableId, seen, nanos);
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
