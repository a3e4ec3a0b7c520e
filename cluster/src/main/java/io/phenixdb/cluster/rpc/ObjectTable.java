package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects that the two sides of a conversation have given each other. An object is released
 * after its proxy has been garbage collected. Guarded by the conversation.
 */
final class ObjectTable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ObjectTable.class);

  private final LinkedHashMap<Long, Object> exported = new LinkedHashMap<>();
  private final Map<WeakReference<Object>, Long> proxies = new HashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  /** Exports an object, or the error of the pipelined call that should have returned it. */
  void export(long id, Object value) {
    exported.put(id, value);
  }

  boolean has(long id) {
    return exported.containsKey(id);
  }

  boolean hasFailed(long id) {
    return exported.get(id) instanceof RemoteError;
  }

  Object get(long id) {
    return switch (exported.get(id)) {
      case null ->
          throw new DatabaseException(
              SqlState.PROTOCOL_VIOLATION, "a node has called the unknown object " + id);
      case RemoteError error -> throw error.exception();
      case Object value -> value;
    };
  }

  void release(long id) {
    close(exported.remove(id));
  }

  /** Whether {@link #releaseAll} has something to do. */
  boolean needsRelease() {
    for (Object value : exported.values()) {
      if (value instanceof RpcConversation.Owned owned && !owned.isReleased()) {
        return true;
      }
    }
    return false;
  }

  /** Releases all objects, the newest first. */
  void releaseAll() {
    while (!exported.isEmpty()) {
      close(exported.pollLastEntry().getValue());
    }
  }

  private static void close(@Nullable Object value) {
    try {
      if (value instanceof RpcConversation.Owned owned) {
        owned.release();
      }
    } catch (RuntimeException e) {
      LOGGER.warn("an object of another node was not released", e);
    }
  }

  void track(Object proxy, long id) {
    proxies.put(new WeakReference<>(proxy, collected), id);
  }

  /** Reports the other side's objects that are no longer used here. */
  void forEachUnused(LongConsumer action) {
    while (collected.poll() instanceof WeakReference<?> proxy) {
      action.accept(requireNonNull(proxies.remove(proxy)));
    }
  }
}
