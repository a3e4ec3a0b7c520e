package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatementProgress;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.session.Workspace;
import io.phenixdb.storage.engine.Transaction;
import java.util.function.Consumer;

/** The workspace of a session in this process. Confined to the session. */
record SessionWorkspace(
    SessionServices services, StatementLimits limits, SessionEnvironment environment)
    implements Workspace {
  @Override
  public StatementResources newResources() {
    return limits.newResources(Cancellation.withoutDeadline());
  }

  @Override
  public void run(Consumer<ExecutionContext> work) {
    Cancellation cancellation = limits.newCancellation(0);
    try (Transaction transaction = services.engine().beginUnrecorded();
        StatementResources resources = limits.newResources(cancellation)) {
      work.accept(context(transaction, resources, cancellation));
    }
  }

  @Override
  public ReplicationSlots slots() {
    return services.registry().slots(services.engine());
  }

  /** A context without a statement. */
  ExecutionContext context(
      Transaction transaction, StatementResources resources, Cancellation cancellation) {
    return new ExecutionContext(
        transaction,
        new Object[0],
        services.clock().instant(),
        environment.view(),
        services.systemTables(),
        cancellation,
        StatementProgress.NONE,
        resources,
        null);
  }
}
