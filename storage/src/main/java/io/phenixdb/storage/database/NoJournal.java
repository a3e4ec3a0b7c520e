package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.ServerAudit;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a database that keeps none.
 *
 * @param reason how to get one
 */
record NoJournal(String reason) implements EventJournal {
  @Override
  public boolean feeding() {
    return false;
  }

  @Override
  public void accesses(Consumer<AccessEvent> consumer) {}

  @Override
  public long droppedAccesses() {
    return 0;
  }

  @Override
  public void audit(String kind, String actor, String detail) {}

  @Override
  public List<AuditEvent> auditTrail() {
    return List.of();
  }

  @Override
  public @Nullable ServerAudit serverAudit() {
    return null;
  }

  @Override
  public long lastChange(long tableId) {
    return 0;
  }

  @Override
  public boolean awaitChange(long tableId, long seen, long nanos) {
    return false;
  }

  @Override
  public void changes(FeedRequest request, ChangeConsumer consumer) {
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "the database keeps no change feed; " + reason);
  }

  @Override
  public @Nullable PublicationFeed publications() {
    return null;
  }
}
