package io.phenixdb.executor.system.replication;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.HeldSlot;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.system.postgres.SentRelation;
import io.phenixdb.storage.catalog.Publication;
import io.phenixdb.storage.catalog.Publication.Action;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.engine.PublishedTable.Shape;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends the commits of a slot, as far as some publications had their tables at the time. It fails
 * at a commit that the session's role may not read, and never leaves one out. Confined to one
 * thread.
 */
public final class SlotStream {
  private final HeldSlot slot;
  private final ReplicationSlots slots;
  private final Set<String> publications;

  /** The latest description of each table, by its id. */
  private final Map<Long, SentTable> described = new HashMap<>();

  /** The stream of a slot that has been started. */
  public SlotStream(HeldSlot slot, ReplicationSlots slots, Set<String> publications) {
    this.slot = slot;
    this.slots = slots;
    this.publications = Set.copyOf(publications);
  }

  /** Sends the next commits, and returns whether more may be ready. */
  public boolean send(ExecutionContext context, ChangeSink sink) {
    PublicationFeed.Portion portion = slot.next();
    slots.requireRole(context);
    requirePublications();
    ReadRights rights =
        new ReadRights(slots.engine().catalog(), context.sessions().rightsOf(context.user()));
    for (PublicationFeed.Commit commit : portion.commits()) {
      context.checkCancelled();
      send(commit, rights, context, sink);
      slot.passed(commit.timestamp());
    }
    slot.passed(portion.end());
    return portion.more();
  }

  /** Raises 42704 if one of its publications does not exist. */
  public void requirePublications() {
    for (String name : publications) {
      if (slots.engine().catalog().replication().publication(name) == null) {
        throw new DatabaseException(
            SqlState.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
      }
    }
  }

  private void send(
      PublicationFeed.Commit commit, ReadRights rights, ExecutionContext context, ChangeSink sink) {
    List<SentRelation> truncated = new ArrayList<>();
    List<TableStream> tables = new ArrayList<>();
    for (PublicationFeed.Table table : commit.tables()) {
      PublishedTable definition = table.definition();
      Set<Action> actions = actions(definition);
      if (!actions.isEmpty()) {
        rights.require(definition);
        if (definition.truncated() && actions.contains(Action.TRUNCATE)) {
          truncated.add(describe(definition.shape(), context).relation());
        }
        tables.add(new TableStream(table, actions, shape -> describe(shape, context), context));
      }
    }
    sink.begin(commit);
    if (!truncated.isEmpty()) {
      sink.truncate(truncated);
    }
    tables.forEach(table -> table.send(sink));
    sink.commit();
  }

  private Set<Action> actions(PublishedTable table) {
    Set<Action> actions = EnumSet.noneOf(Action.class);
    for (Publication publication : table.publications()) {
      if (publications.contains(publication.name())) {
        actions.addAll(publication.actions());
      }
    }
    return actions;
  }

  private SentTable describe(Shape shape, ExecutionContext context) {
    SentTable known = described.get(shape.table().id());
    if (known == null || !known.shape().equals(shape)) {
      known =
          new SentTable(
              shape,
              SentRelation.of(shape, context),
              new RowTexts(shape.table(), shape.sentColumns(), context.textOutput()));
      described.put(shape.table().id(), known);
    }
    return known;
  }
}
