package io.phenixdb.executor.connection.learning;

import io.phenixdb.executor.connection.learning.NamedContexts.Key;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.transaction.TransactionEffects;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one session teaches graphs by reading. A read continues the trail of its context: the named
 * one, else the transaction block, else the session. Until its transaction commits, only that
 * transaction knows of it. Confined to the session, except for {@link #reassign}.
 */
public final class SessionLearning {
  /** The vertices that a context is remembered by. */
  private static final int TRAIL_LENGTH = 8;

  /** The reads of a transaction that count. */
  private static final int MAX_PENDING = 1024;

  private final StorageEngine engine;
  private final NamedContexts named;
  private final TransactionEffects effects;
  private final List<Read> pending = new ArrayList<>();
  private final Map<Key, List<Vertex>> ofSession = new HashMap<>();
  private String lastOwner = "";
  private volatile boolean reassigned;
  private @Nullable Known last;

  /** That of the latest pending read. */
  private @Nullable GraphSnapshot snapshot;

  private record Known(List<String> owner, String context, Reader reader) {}

  private enum Scope {
    NAMED,
    TRANSACTION,
    SESSION
  }

  /** A session that has read nothing. */
  public SessionLearning(StorageEngine engine, NamedContexts named, TransactionEffects effects) {
    this.engine = engine;
    this.named = named;
    this.effects = effects;
  }

  /** Notes that the connection serves somebody else from now on. */
  public void reassign() {
    reassigned = true;
  }

  /** As {@link Reader#of}. Most transactions have the reader of the one before. */
  public Reader reader(List<String> owner, String context) {
    if (last == null || !last.owner().equals(owner) || !last.context().equals(context)) {
      last = new Known(owner, context, Reader.of(owner, context));
    }
    return last.reader();
  }

  /**
   * Begins to note what a query returns.
   *
   * @param inBlock whether it is part of a transaction that the client ends
   */
  public ReturnedRows begin(
      TracedPlan plan, ExecutionContext execution, Reader reader, boolean inBlock) {
    Scope scope = reader.named() ? Scope.NAMED : inBlock ? Scope.TRANSACTION : Scope.SESSION;
    String identity = reader.identity();
    if (reassigned || !identity.equals(lastOwner)) {
      reassigned = false;
      lastOwner = identity;
      ofSession.clear();
    }
    return new ReturnedRows(
        plan,
        (graph, vertices) -> {
          try {
            learn(
                scope,
                new Key(identity, graph.id()),
                vertices,
                new EdgePairing(
                    snapshot(graph, execution.transaction()), plan.policies(), execution));
          } catch (DatabaseException e) {
            // The query has succeeded. A policy of another table or a lost shard must not fail it.
          }
        });
  }

  private GraphSnapshot snapshot(PropertyGraphDefinition graph, Transaction transaction) {
    if (pending.isEmpty() || snapshot == null || !snapshot.isCurrent(graph, transaction)) {
      snapshot = GraphSnapshot.of(graph, transaction);
    }
    return snapshot;
  }

  private void learn(Scope scope, Key key, List<Vertex> vertices, EdgePairing pairing) {
    if (pending.size() < MAX_PENDING) {
      List<Vertex> before = trail(scope, key);
      List<Vertex> after = new ArrayList<>(TRAIL_LENGTH);
      for (int i = 0; i < Math.min(TRAIL_LENGTH, vertices.size() + before.size()); i++) {
        after.add(
            i < vertices.size()
                ? vertices.get(vertices.size() - 1 - i)
                : before.get(i - vertices.size()));
      }
      pending.add(new Read(scope, key, after, pairing.of(vertices, before)));
      effects.add(pending.getLast());
    }
  }

  private List<Vertex> trail(Scope scope, Key key) {
    for (int i = pending.size() - 1; i >= 0; i--) {
      Read read = pending.get(i);
      if (read.scope == scope && read.key.equals(key)) {
        return read.trail;
      }
    }
    return switch (scope) {
      case NAMED -> named.get(key);
      case TRANSACTION -> List.of();
      case SESSION -> ofSession.getOrDefault(key, List.of());
    };
  }

  /** A statement's read of one graph, which waits for the commit. */
  private final class Read implements TransactionEffects.Effect {
    private final Scope scope;
    private final Key key;
    private final List<Vertex> trail;
    private final EdgeLearning.Reading reading;

    Read(Scope scope, Key key, List<Vertex> trail, EdgeLearning.Reading reading) {
      this.scope = scope;
      this.key = key;
      this.trail = trail;
      this.reading = reading;
    }

    @Override
    public void commit() {
      switch (scope) {
        case NAMED -> named.put(key, trail);
        case TRANSACTION -> {}
        case SESSION -> ofSession.put(key, trail);
      }
      engine.learning().offer(reading);
    }

    /** Effects end in reverse order. */
    @Override
    public void end() {
      pending.removeLast();
      snapshot = null;
    }
  }
}
