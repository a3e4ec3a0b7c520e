package io.phenixdb.executor.operator.foreign;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Participant;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The remote transactions of a local one: one for each server and user mapping that it uses.
 * Thread-safe, because any thread of a statement may open a scan.
 */
final class ForeignTransaction implements Participant {
  private final ForeignServers servers;
  private final boolean serializable;
  private final Map<ForeignLogin, RemoteTransaction> remotes = new LinkedHashMap<>();

  private ForeignTransaction(ForeignServers servers, boolean serializable) {
    this.servers = servers;
    this.serializable = serializable;
  }

  /** The remote transaction of a statement, which its first use begins. */
  static RemoteTransaction of(
      ExecutionContext context, ForeignServers servers, ForeignLogin login) {
    Transaction local = context.transaction();
    Participant all =
        local.participant(() ->
            new ForeignTransaction(servers, local.isolation() == IsolationLevel.SERIALIZABLE));
    return ((ForeignTransaction) all).remote(login, context::checkCancelled);
  }

  private synchronized RemoteTransaction remote(ForeignLogin login, Runnable cancelled) {
    RemoteTransaction remote = remotes.get(login);
    if (remote == null) {
      SourceConnection connection = servers.connect(login, cancelled);
      remote = new RemoteTransaction(connection, () -> servers.forget(login));
      remotes.put(login, remote);
      if (serializable) {
        remote.makeSerializable(cancelled);
      }
    }
    return remote;
  }

  @Override
  public synchronized void rollbackTo(int position) {
    remotes.values().forEach(remote -> remote.rollbackTo(position));
  }

  @Override
  public synchronized List<String> commit() {
    List<RemoteTransaction> writers =
        remotes.values().stream().filter(RemoteTransaction::hasChanges).toList();
    writers.forEach(RemoteTransaction::requireUsable);
    List<String> committed = new ArrayList<>();
    for (RemoteTransaction remote : writers) {
      try {
        remote.commit();
      } catch (DatabaseException failure) {
        throw committed.isEmpty()
            ? failure
            : new DatabaseException(
                SqlState.FOREIGN_SERVER_ERROR,
                "the changes on foreign server %s are committed, but no others: %s"
                    .formatted(String.join(", ", committed), failure.getMessage()),
                failure);
      }
      committed.add(remote.login().server().name());
    }
    return committed;
  }

  @Override
  public synchronized void end() {
    remotes.values().forEach(RemoteTransaction::end);
    remotes.clear();
  }
}
