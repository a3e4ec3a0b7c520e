package io.phenixdb.executor.session;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatementResources;
import java.util.function.Consumer;

/**
 * The memory and temporary files of a session, for work that a port does between its statements,
 * such as keeping and sorting a result. That work is no part of the session's transaction.
 */
public interface Workspace {
  /** Memory and temporary files within the limits of one statement. The caller closes them. */
  StatementResources newResources();

  /** Runs work that reads no table. Cancelling the session's request stops it. */
  void run(Consumer<ExecutionContext> work);

  /** The replication slots of the database on this node. */
  ReplicationSlots slots();
}
