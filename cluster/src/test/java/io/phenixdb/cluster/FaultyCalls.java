package io.phenixdb.cluster;

import io.phenixdb.cluster.proxy.StorageProtocol;
import io.phenixdb.cluster.rpc.RpcNode;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.ShardHosting;
import io.phenixdb.storage.engine.SharedLog;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Injects faults into the calls that one node makes to others. Raft is not affected. Thread-safe.
 */
final class FaultyCalls {
  private final Set<NodeChannel> channels = ConcurrentHashMap.newKeySet();

  /** Runs before each message of a thread, and tells whether to send it. */
  private final ThreadLocal<BooleanSupplier> beforeMessage =
      ThreadLocal.withInitial(() -> () -> true);

  private volatile boolean cut;

  /** The log with which the node must be opened. */
  SharedLog around(SharedLog log) {
    return Interceptor.intercept(SharedLog.class, log, (_, _, target) -> wrap(target.get()));
  }

  private Object wrap(Object result) {
    return switch (result) {
      case ShardHosting hosting ->
          Interceptor.intercept(
              ShardHosting.class,
              hosting,
              (method, arguments, target) ->
                  method.equals("newCalls")
                      ? callsThrough((ShardHosting) wrap(hosting), arguments)
                      : wrap(target.get()));
      case NodeChannel channel -> watched(channel);
      case null, default -> result;
    };
  }

  @SuppressWarnings("unchecked")
  private static NodeCalls callsThrough(ShardHosting hosting, Object[] arguments) {
    return new RpcNode(
        hosting,
        StorageProtocol.with((List<Class<?>>) arguments[0]),
        (NodeCalls.MessageClock) arguments[1],
        (Executor) arguments[2]);
  }

  private NodeChannel watched(NodeChannel channel) {
    channels.add(channel);
    return new NodeChannel() {
      @Override
      public void send(byte[] message) {
        boolean passes = beforeMessage.get().getAsBoolean();
        if (cut) {
          close();
        } else if (passes) {
          channel.send(message);
        }
      }

      @Override
      public void allowBatches() {
        channel.allowBatches();
      }

      @Override
      public boolean isCurrent() {
        return channel.isCurrent();
      }

      @Override
      public void close() {
        channels.remove(channel);
        channel.close();
      }
    };
  }

  /** Runs a fault before the n-th of this thread's next messages, counted from 1. */
  void beforeMessage(int number, Runnable fault) {
    AtomicInteger left = new AtomicInteger(number);
    beforeMessage.set(() -> {
      if (left.decrementAndGet() == 0) {
        fault.run();
      }
      return true;
    });
  }

  /** Loses this thread's next messages from the n-th on, counted from 1. */
  void dropFromMessage(int number) {
    AtomicInteger left = new AtomicInteger(number);
    beforeMessage.set(() -> left.decrementAndGet() > 0);
  }

  /** The number of messages that this thread sends during some work. */
  int count(Runnable work) {
    AtomicInteger sent = new AtomicInteger();
    beforeMessage.set(() -> sent.incrementAndGet() > 0);
    work.run();
    beforeMessage.remove();
    return sent.get();
  }

  /** Ends all calls, and lets no new ones through. */
  void cut() {
    cut = true;
    channels.forEach(NodeChannel::close);
  }

  void heal() {
    cut = false;
  }
}
