package io.phenixdb.cluster.rpc;

import java.util.function.Function;

/**
 * A type whose values stay on their node. The other node gets a proxy.
 *
 * @param remote the interface whose calls cross the network
 * @param server adapts a value to that interface
 * @param client adapts a proxy to the type
 */
public record ByReference<T, R>(
    Class<T> type, Class<R> remote, Function<T, R> server, Function<R, T> client) {
  /** An interface that needs no adapters. */
  public static <T> ByReference<T, T> of(Class<T> type) {
    return new ByReference<>(type, type, value -> value, proxy -> proxy);
  }

  Object serve(Object value) {
    return server.apply(type.cast(value));
  }

  Object use(Object proxy) {
    return client.apply(remote.cast(proxy));
  }
}
