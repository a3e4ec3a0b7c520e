package io.phenixdb.storage.shard.distributed;

import java.util.UUID;

/**
 * A caller in the lock table of a shard. One thread may use several nodes, each of which gives it
 * another name. Those names are equal here, so that it does not wait for itself.
 *
 * @param name one of {@link CallerNames}, followed by the {@link #suffix}
 */
record NamedCaller(String name) {
  private static final char SEPARATOR = '\n';
  private static final String PROCESS = UUID.randomUUID().toString();

  /** What identifies a caller on all nodes. It is empty for a connection, which has one node. */
  static String suffix(Object caller) {
    return switch (caller) {
      case String ofDriver -> SEPARATOR + ofDriver;
      case Thread thread -> SEPARATOR + PROCESS + "-" + thread.threadId();
      default -> "";
    };
  }

  private String identity() {
    return name.substring(Math.max(0, name.indexOf(SEPARATOR)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NamedCaller named && identity().equals(named.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
