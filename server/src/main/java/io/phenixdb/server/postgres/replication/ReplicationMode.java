package io.phenixdb.server.postgres.replication;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.HeldSlot;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.session.ReplicationSlots.Created;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.executor.system.replication.SlotStream;
import io.phenixdb.executor.value.codec.LogPositionCodec;
import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.replication.ReplicationCommand.Snapshot;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the replication commands of a connection with {@code replication=database}. Confined to it.
 */
public final class ReplicationMode implements AutoCloseable {
  private static final int RETRY_MILLIS = 20;
  private static final int TEXT_OID = 25;
  private static final int INT4_OID = 23;

  private final TransactionalSession session;
  private final ReplicationSlots slots;
  private final Client client;

  /** The new slot whose snapshot is exported until the next command, or null. */
  private @Nullable Created exported;

  private volatile boolean streaming;

  /** The connection, and whether its request has been cancelled. */
  public record Client(ClientInput in, ServerOutput out, BooleanSupplier cancelled) {
    void requireNotCancelled() {
      if (cancelled.getAsBoolean()) {
        throw new DatabaseException(
            SqlState.QUERY_CANCELED, "canceling statement due to user request");
      }
    }
  }

  /** Puts a session into the mode; 42501 if its role may not use slots. */
  public ReplicationMode(TransactionalSession session, Client client) {
    this.session = session;
    this.slots = session.workspace().slots();
    this.client = client;
    session.workspace().run(slots::requireRole);
  }

  /** Whether it sends a stream, which ends only when the client's input does. */
  public boolean isStreaming() {
    return streaming;
  }

  /** Runs the text of a query if it is a replication command, and returns whether it was one. */
  public boolean run(String text) {
    close();
    if (!(ReplicationCommand.of(text) instanceof ReplicationCommand command)) {
      return false;
    }
    session.transaction().requireNotAborted();
    session.workspace().run(slots::requireRole);
    try {
      switch (command) {
        case ReplicationCommand.IdentifySystem _ -> session.workspace().run(this::identify);
        case ReplicationCommand.CreateSlot create -> create(create);
        case ReplicationCommand.DropSlot drop -> drop(drop);
        case ReplicationCommand.Start start -> start(start);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return true;
  }

  private void identify(ExecutionContext context) {
    String origin =
        slots.engine().journal().publications() instanceof PublicationFeed feed
            ? feed.origin()
            : "";
    long system =
        UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits()
            >>> 1;
    result(
        List.of("systemid", "timeline", "xlogpos", "dbname"),
        Long.toString(system),
        "1",
        LogPositionCodec.text(Math.max(1, context.transaction().snapshotTimestamp())),
        context.catalogName());
    complete("IDENTIFY_SYSTEM");
  }

  private void create(ReplicationCommand.CreateSlot create) {
    boolean inBlock = session.transaction().state().isBlock();
    if (create.snapshot() == Snapshot.USE
        ? !inBlock
        : inBlock && create.snapshot() == Snapshot.EXPORT) {
      throw new DatabaseException(
          inBlock ? SqlState.ACTIVE_TRANSACTION : SqlState.NO_ACTIVE_TRANSACTION,
          "the snapshot of a slot is used inside a transaction, and exported outside of one");
    }
    Created created =
        slots.create(create.name(), create.plugin(), create.temporary(), session.id());
    exported = created;
    if (create.snapshot() == Snapshot.USE) {
      use(create.name(), created);
    }
    if (create.snapshot() != Snapshot.EXPORT) {
      close();
    }
    result(
        List.of("slot_name", "consistent_point", "snapshot_name", "output_plugin"),
        create.name(),
        LogPositionCodec.text(created.position()),
        create.snapshot() == Snapshot.EXPORT ? created.snapshot() : null,
        create.plugin());
    complete("CREATE_REPLICATION_SLOT");
  }

  private void use(String name, Created created) {
    try (PreparedStatement set =
        session.prepare("SET TRANSACTION SNAPSHOT '" + created.snapshot() + "'")) {
      set.execute(List.of(), 0, 0).close();
    } catch (DatabaseException e) {
      try (HeldSlot slot = slots.acquire(name, session.id())) {
        slot.drop();
      }
      throw e;
    }
  }

  private void drop(ReplicationCommand.DropSlot drop) throws IOException {
    try (HeldSlot slot = acquire(drop)) {
      slot.drop();
    }
    complete("DROP_REPLICATION_SLOT");
  }

  private HeldSlot acquire(ReplicationCommand.DropSlot drop) throws IOException {
    try (Waiting _ = Waiting.begin()) {
      while (true) {
        try {
          return slots.acquire(drop.name(), session.id());
        } catch (DatabaseException e) {
          if (!drop.waits()
              || e.state() != SqlState.OBJECT_IN_USE
              || client.in().await(RETRY_MILLIS)) {
            throw e;
          }
          client.requireNotCancelled();
        }
      }
    }
  }

  private void start(ReplicationCommand.Start start) throws IOException {
    try (HeldSlot slot = slots.acquire(start.slot(), session.id());
        Waiting _ = Waiting.begin()) {
      slot.startAt(start.position());
      SlotStream stream = new SlotStream(slot, slots, start.publications());
      stream.requirePublications();
      streaming = true;
      new StreamSender(client, slot, stream).run(session.workspace());
    } catch (DatabaseException e) {
      client.out().abandon();
      throw e;
    } finally {
      streaming = false;
    }
    complete("COPY 0");
    complete("START_REPLICATION");
  }

  private void result(List<String> columns, @Nullable String... values) {
    ServerOutput out = client.out();
    out.begin('T').int16(columns.size());
    for (String column : columns) {
      boolean number = column.equals("timeline");
      out.string(column).int32(0).int16(0).int32(number ? INT4_OID : TEXT_OID);
      out.int16(number ? Integer.BYTES : -1).int32(-1).int16(0);
    }
    out.end();
    out.begin('D').int16(values.length);
    for (String value : values) {
      if (value == null) {
        out.int32(-1);
      } else {
        int from = out.beginValue();
        out.text(value).endValue(from);
      }
    }
    out.end();
  }

  private void complete(String tag) {
    client.out().begin('C').string(tag).end();
  }

  /** Ends the export of a snapshot, if there is one. */
  @Override
  public void close() {
    if (exported != null) {
      slots.release(exported);
      exported = null;
    }
  }
}
