package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.vector.SearchCancellation;
import java.util.function.IntConsumer;

/**
 * Gives graph computations the cancellation, memory budget, threads and progress reporting of their
 * statement.
 */
final class StatementGuard implements SearchGuard, AutoCloseable {
  private final ExecutionContext context;
  private final Buffer buffer;

  StatementGuard(ExecutionContext context) {
    this.context = context;
    this.buffer = new Buffer(context.memory());
  }

  @Override
  public void check() {
    context.checkCancelled();
    SearchCancellation.check();
  }

  @Override
  public void hold(long bytes) {
    buffer.resize(bytes);
  }

  @Override
  public void progress(long done, long total) {
    context.progress().tell(done, total);
  }

  @Override
  public int parallelism() {
    return context.parallelism();
  }

  @Override
  public void inParallel(int count, IntConsumer task) {
    context.inParallel(
        count,
        i -> {
          check();
          task.accept(i);
        });
  }

  @Override
  public void close() {
    buffer.close();
  }
}
