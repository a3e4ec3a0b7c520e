package io.phenixdb.storage.index.pgm.path;

import java.util.Arrays;

/**
 * Edges that paths have met and may follow, each with the vertices beside it and with what its path
 * remembers. Confined to one thread; reused between expansions.
 */
public final class VisitedEdges {
  /** Where a condition finds an element: the vertex that is left. Memory slots count from 0. */
  public static final int LEFT = -1;

  /** The edge itself. */
  public static final int EDGE = -2;

  /** The vertex that the edge leads to. */
  public static final int RIGHT = -3;

  /** An edge of no table, whose values are all NULL. */
  public static final int NO_EDGE = -4;

  private final PathMemories memories;
  private int[] origins = new int[64];
  private int[] transitions = new int[64];
  private int[] lefts = new int[64];
  private int[] rights = new int[64];
  private int[] edgeTables = new int[64];
  private long[] edgeRows = new long[64];
  private int[] memoryOf = new int[64];
  private int count;

  VisitedEdges(PathMemories memories) {
    this.memories = memories;
  }

  void clear() {
    count = 0;
  }

  /** Adds an edge that a transition leads over, from the vertex at a position of the expansion. */
  void add(
      int origin, int transition, int left, int right, int edgeTable, long edgeRow, int memory) {
    if (count == lefts.length) {
      int capacity = count * 2;
      origins = Arrays.copyOf(origins, capacity);
      transitions = Arrays.copyOf(transitions, capacity);
      lefts = Arrays.copyOf(lefts, capacity);
      rights = Arrays.copyOf(rights, capacity);
      edgeTables = Arrays.copyOf(edgeTables, capacity);
      edgeRows = Arrays.copyOf(edgeRows, capacity);
      memoryOf = Arrays.copyOf(memoryOf, capacity);
    }
    origins[count] = origin;
    transitions[count] = transition;
    lefts[count] = left;
    rights[count] = right;
    edgeTables[count] = edgeTable;
    edgeRows[count] = edgeRow;
    memoryOf[count++] = memory;
  }

  int count() {
    return count;
  }

  int origin(int edge) {
    return origins[edge];
  }

  int transition(int edge) {
    return transitions[edge];
  }

  /** The vertex that an edge leaves. */
  public int left(int edge) {
    return lefts[edge];
  }

  /** The vertex that an edge leads to. */
  public int right(int edge) {
    return rights[edge];
  }

  /** The position of the edge table. */
  public int edgeTable(int edge) {
    return edgeTables[edge];
  }

  /** The row of the edge. */
  public long edgeRow(int edge) {
    return edgeRows[edge];
  }

  /** The edge table of an element beside or behind an edge; -1 for a vertex. */
  public int table(int edge, int place) {
    return switch (place) {
      case LEFT, RIGHT -> PathMemories.VERTEX;
      case EDGE -> edgeTables[edge];
      case NO_EDGE -> Integer.MAX_VALUE;
      default -> memories.table(memoryOf[edge], place);
    };
  }

  /** The row of an element that is an edge, the dense id of one that is a vertex. */
  public long row(int edge, int place) {
    return switch (place) {
      case LEFT -> lefts[edge];
      case RIGHT -> rights[edge];
      case EDGE -> edgeRows[edge];
      case NO_EDGE -> 0;
      default -> memories.row(memoryOf[edge], place);
    };
  }
}
