package io.phenixdb.executor.function.xml;

import org.w3c.dom.Node;

/** A compiled XPath expression, or a part of one. Immutable. */
@FunctionalInterface
interface PathTerm {
  /** A {@link NodeSet}, a String, a Double or a Boolean. */
  Object value(Focus focus);

  /**
   * The context of an evaluation.
   *
   * @param position of the node among those that a predicate tests, from 1
   * @param size the number of those nodes
   */
  record Focus(Node node, int position, int size, Runnable checkCancelled) {
    /** The context of another node. */
    Focus on(Node other, int itsPosition, int count) {
      return new Focus(other, itsPosition, count, checkCancelled);
    }
  }
}
