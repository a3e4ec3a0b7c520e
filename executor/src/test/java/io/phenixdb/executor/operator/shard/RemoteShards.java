package io.phenixdb.executor.operator.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.shard.wire.Codecs;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A database whose tasks and their batches are encoded, as if each shard were on another node. */
final class RemoteShards {
  private final Codecs codecs = new Codecs();
  private final Database database;
  private final List<Integer> asked = new CopyOnWriteArrayList<>();
  private final List<byte[]> sent = new CopyOnWriteArrayList<>();
  private ShardTask.@Nullable Decoder decoder;

  /** Replaces the calls of some methods. */
  private interface Interceptor {
    @Nullable Object call(String method, Object[] arguments, Callable<Object> original)
        throws Exception;
  }

  RemoteShards() {
    DatabaseOptions options = DatabaseOptions.inMemory();
    this.database = EmbeddedDatabase.over(engine(DatabaseFiles.open(options.storage())), options);
  }

  Database database() {
    return database;
  }

  /** The shards that got a task since the last call, in ascending order. */
  List<Integer> takeAsked() {
    List<Integer> shards = asked.stream().sorted().toList();
    asked.clear();
    return shards;
  }

  /** The bytes of the latest task. */
  byte[] lastTask() {
    return sent.getLast();
  }

  ShardTask.Decoder decoder() {
    return requireNonNull(decoder);
  }

  private StorageEngine engine(StorageEngine engine) {
    return proxy(
        StorageEngine.class,
        engine,
        (method, arguments, original) -> {
          if (method.equals("decodeTasksBy")) {
            decoder = (ShardTask.Decoder) arguments[0];
          }
          Object result = original.call();
          return result instanceof Transaction transaction ? transaction(transaction) : result;
        });
  }

  private Transaction transaction(Transaction transaction) {
    return proxy(
        Transaction.class,
        transaction,
        (method, arguments, original) ->
            method.equals("run")
                ? run(transaction, (Integer) arguments[0], (ShardTask) arguments[1])
                : original.call());
  }

  private BatchCursor run(Transaction transaction, int shard, ShardTask task) {
    Catalog catalog = transaction.catalog();
    byte[] bytes = task.encode(catalog);
    asked.add(shard);
    sent.add(bytes);
    BatchCursor rows = transaction.run(shard, decoder().decode(bytes, catalog));
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return rows.next() instanceof Batch batch
            ? codecs.decode(Batch.class, codecs.encode(Batch.class, batch, catalog), catalog)
            : null;
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  private static <T> T proxy(Class<T> type, T target, Interceptor interceptor) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (Object _, Method method, Object[] arguments) -> {
              try {
                return interceptor.call(
                    method.getName(), arguments, () -> method.invoke(target, arguments));
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
