package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.HeldSlot;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.value.codec.LogPositionCodec;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The catalog's rows and functions about replication slots. */
record SlotRows(StorageEngine engine, SessionRegistry sessions, ExecutionContext context) {
  private ReplicationSlots slots() {
    return sessions.slots(engine);
  }

  void slots(CatalogRows rows) {
    for (ReplicationSlots.Status slot : slots().all()) {
      PublicationFeed feed = slot.lost() ? null : engine.journal().publications();
      rows.add(
          "slot_name",
          slot.stored().name(),
          "plugin",
          "pgoutput",
          "slot_type",
          "logical",
          "datoid",
          ServerRows.databaseOid(context.catalogName(), context),
          "database",
          context.catalogName(),
          "temporary",
          slot.temporary(),
          "active",
          slot.holder() != 0,
          "active_pid",
          slot.holder() == 0 ? null : slot.holder(),
          "xmin",
          null,
          "catalog_xmin",
          null,
          "restart_lsn",
          slot.lost() ? null : LogPositionCodec.box(slot.stored().position()),
          "confirmed_flush_lsn",
          LogPositionCodec.box(slot.confirmed()),
          "wal_status",
          slot.lost() ? "lost" : "reserved",
          "safe_wal_size",
          feed == null ? null : feed.safeBytes(slot.confirmed()));
    }
  }

  /** The rows of pg_stat_replication for the open streams. */
  void streams(CatalogRows rows) {
    for (ReplicationSlots.Status slot : slots().all()) {
      if (slot.sent() != 0
          && sessions.session(slot.holder()) instanceof SessionRegistry.SessionInfo session) {
        String confirmed = LogPositionCodec.text(slot.confirmed());
        rows.add(
            "pid",
            session.id(),
            "usename",
            session.user(),
            "application_name",
            session.applicationName(),
            "backend_start",
            1000 * session.connectedMillis(),
            "state",
            "streaming",
            "sent_lsn",
            LogPositionCodec.text(slot.sent()),
            "write_lsn",
            confirmed,
            "flush_lsn",
            confirmed,
            "replay_lsn",
            confirmed,
            "sync_state",
            "async");
      }
    }
  }

  /** The position of the statement's snapshot if there is a slot, or else null. */
  @Nullable Long position() {
    return slots().any() ? Math.max(1, context.transaction().snapshotTimestamp()) : null;
  }

  private ReplicationSlots allowed() {
    context.sessions().requireSideEffects("change a replication slot");
    slots().requireRole(context);
    return slots();
  }

  /** The row of {@code pg_create_logical_replication_slot}. */
  List<List<String>> create(String name, String plugin, boolean temporary, boolean twoPhase) {
    if (twoPhase) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "two-phase slots are not supported; a prepared transaction is sent when it commits");
    }
    ReplicationSlots.Created created =
        allowed().create(name, plugin, temporary, context.sessions().ownId());
    slots().release(created);
    return List.of(List.of(name, LogPositionCodec.text(created.position())));
  }

  /** The row of {@code pg_replication_slot_advance}. */
  List<List<String>> advance(String name, byte[] position) {
    try (HeldSlot slot = allowed().acquire(name, context.sessions().ownId())) {
      long wanted = LogPositionCodec.unbox(position);
      if (wanted == 0) {
        throw new DatabaseException(SqlState.INVALID_ARGUMENT, "0/0 is no position");
      }
      return List.of(
          List.of(name, LogPositionCodec.text(slot.advance(wanted < 0 ? Long.MAX_VALUE : wanted))));
    }
  }

  /** Runs {@code pg_drop_replication_slot}. */
  String drop(String name) {
    try (HeldSlot slot = allowed().acquire(name, context.sessions().ownId())) {
      slot.drop();
    }
    return "";
  }
}
