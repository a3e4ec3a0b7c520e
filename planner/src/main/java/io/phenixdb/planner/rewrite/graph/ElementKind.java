package io.phenixdb.planner.rewrite.graph;

/** The kind of graph element that a pattern variable denotes. */
public enum ElementKind {
  VERTEX("vertex"),
  EDGE("edge");

  private final String word;

  ElementKind(String word) {
    this.word = word;
  }

  /** Its name in messages. */
  public String word() {
    return word;
  }
}
