package io.phenixdb.torture.cluster;

import java.util.List;

/** Work of an unusual size, during which all nodes of a cluster are killed at once. */
sealed interface Strain {
  /** A commit of so many rows of 1 KB. */
  record Commit(int kilobytes) implements Strain {}

  /** So many sessions that wait for one row, and then update it. */
  record Crowd(int sessions) implements Strain {}

  /** Commits of less than an entry of the Raft log, of several, and of half a node's heap. */
  static List<Strain> all() {
    return List.of(
        new Commit(1), new Commit(1_600), new Commit(30_000), new Commit(200_000), new Crowd(300));
  }

  /** As reports name it. */
  default String text() {
    return switch (this) {
      case Commit(int kilobytes) -> "commits of " + kilobytes + " KB";
      case Crowd(int sessions) -> "crowds of " + sessions + " sessions";
    };
  }
}
