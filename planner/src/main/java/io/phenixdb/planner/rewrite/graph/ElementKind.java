package io.phenixdb.planner.rewrite.graph;

/** The kind of graph element that a pattern variable denotes. */
enum ElementKind {
  VERTEX("vertex"),
  EDGE("edge");

  private final String word;

  ElementKind(String word) {
    this.word = word;
  }

  String word() {
    return word;
  }
}
