package io.phenixdb.executor.operator.shard;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MemoryBudget;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.StatementProgress;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.parallel.WorkerPool;
import io.phenixdb.executor.operator.spill.SpillFiles;
import io.phenixdb.executor.operator.spill.TemporaryFolder;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/**
 * Rebuilds the tasks that other nodes send. They run without a session, within the memory and the
 * temporary folder of this node's database. Compiled fragments are cached. Thread-safe.
 */
public final class FragmentDecoder implements ShardTask.Decoder {
  private static final long CACHED_PLAN_BYTES = 4 << 20;

  /**
   * The share of the database's memory that an operator gets at most, as by default in sessions.
   */
  private static final int WORK_MEMORY_SHARE = 4;

  private final PlanRunner runner;
  private final MemoryBudget memory;
  private final TemporaryFolder temporaryFolder;
  private final WorkerPool workers;
  private final Cache<Key, Fragment> fragments =
      Caches.builder()
          .maximumWeight(CACHED_PLAN_BYTES)
          .weigher((Key key, Fragment _) -> key.plan().capacity())
          .build();

  /** Tables travel as their ids, so the same bytes mean another plan under another catalog. */
  private record Key(ByteBuffer plan, long catalogVersion) {}

  /** A decoder with the resources of a database. */
  public FragmentDecoder(
      PlanRunner runner, MemoryBudget memory, TemporaryFolder temporaryFolder, WorkerPool workers) {
    this.runner = runner;
    this.memory = memory;
    this.temporaryFolder = temporaryFolder;
    this.workers = workers;
  }

  @Override
  public ShardTask decode(byte[] encoded, Catalog catalog) {
    TaskMessage message = TaskMessage.decode(encoded, catalog);
    Supplier<Fragment> compile = () -> compile(message.plan(catalog));
    // The versions of a catalog with uncommitted changes are negative, and identify nothing.
    Fragment fragment =
        catalog.version() < 0
            ? compile.get()
            : fragments.get(
                new Key(ByteBuffer.wrap(message.fragment()), catalog.version()),
                _ -> compile.get());
    if (message.parameters().stream().takeWhile(BroadcastRows.class::isInstance).count()
        != fragment.broadcasts().size()) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "the broadcast rows do not match their plan fragment");
    }
    return new ReceivedTask(fragment, message);
  }

  /** The sender has compiled the same plan, so a failure here means that it was damaged. */
  private Fragment compile(PhysicalPlan plan) {
    try {
      return plan instanceof ModifyPlan change
          ? new Fragment(runner.compile(change))
          : new Fragment(runner.compile(plan));
    } catch (RuntimeException e) {
      throw new DatabaseException(SqlState.DATA_CORRUPTED, "a plan fragment is invalid: " + e, e);
    }
  }

  private final class ReceivedTask implements ShardTask {
    private final Fragment fragment;
    private final TaskMessage message;
    private final Cancellation cancellation;

    ReceivedTask(Fragment fragment, TaskMessage message) {
      this.fragment = fragment;
      this.message = message;
      this.cancellation = Cancellation.after(message.timeoutMillis());
    }

    @Override
    public void cancel() {
      cancellation.cancel();
    }

    @Override
    public BatchCursor open(Transaction branch, int shard) {
      List<FragmentCodecs.Value> values = message.parameters();
      int tables = fragment.broadcasts().size();
      WeightedQuery query =
          tables < values.size() && values.get(tables) instanceof WeightedQuery sent ? sent : null;
      int first = query == null ? tables : tables + 1;
      StatementResources resources = newResources();
      try {
        ExecutionContext context =
            new ExecutionContext(
                branch,
                FragmentParameters.onShard(
                    FragmentCodecs.Value.boxed(values.subList(first, values.size())), shard),
                message.statementStart(),
                message.session().view(),
                new AbsentSession(null),
                cancellation,
                StatementProgress.NONE,
                resources,
                message.options().newProfile());
        if (message.session().isBelowOffset()) {
          context.noteOffset();
        }
        for (int i = 0; i < tables; i++) {
          ((BroadcastRows) values.get(i)).install(fragment.broadcasts().get(i), context);
        }
        if (query != null) {
          query.install(context);
        }
        return Cursors.closing(fragment.open(message.options(), context), resources::close);
      } catch (RuntimeException | Error failure) {
        resources.close();
        throw failure;
      }
    }

    private StatementResources newResources() {
      long workMemoryBytes =
          Math.min(message.options().workMemoryBytes(), memory.targetBytes() / WORK_MEMORY_SHARE);
      return new StatementResources(
          memory.forFragment(cancellation),
          new SpillFiles(temporaryFolder, message.temporaryFileLimitBytes()),
          Math.max(StatementResources.MIN_WORK_MEMORY_BYTES, workMemoryBytes),
          workers,
          Math.min(message.options().threads(), workers.threads()));
    }

    @Override
    public byte[] encode(Catalog catalog) {
      return message.encode(catalog);
    }
  }
}
