package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;

/** A condition on the rows of edges that is evaluated for many edges at once. */
@FunctionalInterface
public interface EdgeCondition {
  /** Removes the rejected edges among those from a position on. */
  void retain(Expansion edges, int from);
}
