package io.phenixdb.cluster.rpc;

import io.phenixdb.storage.shard.wire.Codec;
import java.lang.reflect.Method;
import java.util.List;

/**
 * How the calls of a method travel.
 *
 * @param since the first revision that has it
 */
record RemoteMethod(
    Method method,
    int id,
    int since,
    boolean isPipelined,
    List<Passing> parameters,
    Passing result) {
  /** How an argument or a result travels. */
  sealed interface Passing {}

  /** As a copy. */
  record Value(Codec codec) implements Passing {}

  /** As an id, for which the other side gets a proxy. */
  record Reference(ByReference<?, ?> type) implements Passing {}

  /** Without content. */
  enum Empty implements Passing {
    VOID,

    /** A future, whose completion is sent later. */
    SIGNAL
  }
}
