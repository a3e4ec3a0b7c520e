package io.phenixdb.executor.operator.window;

import io.phenixdb.planner.plan.physical.WindowFrame;

/** The rows of a frame without those that are excluded, in window order. Stateless. */
record FrameRows(Partitions partitions, Frames frames) {

  /** The rows before the excluded ones, the current row if it is kept among them, and the rest. */
  private static final int PIECES = 3;

  /** Writes the rows of a row's frame to {@code out} from {@code at}; how many there are. */
  int write(int row, int[] out, int at) {
    int count = at;
    for (int piece = 0; piece < PIECES; piece++) {
      for (int i = edge(row, 2 * piece), to = edge(row, 2 * piece + 1); i < to; i++) {
        out[count++] = i;
      }
    }
    return count - at;
  }

  /**
   * The {@code nth} row (from 1) of a frame that counts, from its end if {@code last}; -1 when
   * there is none.
   */
  int find(int row, long nth, boolean last, CountedRows counted) {
    long left = nth;
    for (int i = 0; i < PIECES; i++) {
      int piece = last ? PIECES - 1 - i : i;
      int from = edge(row, 2 * piece);
      int to = edge(row, 2 * piece + 1);
      if (left <= counted.count(from, to)) {
        return counted.find(from, to, left, last);
      }
      left -= counted.count(from, to);
    }
    return -1;
  }

  /** The start (even numbers) or end (odd numbers) of a piece of a row's frame. */
  private int edge(int row, int number) {
    int start = frames.start(row);
    int end = frames.end(row);
    WindowFrame.Exclusion exclusion = frames.exclusion();
    if (exclusion == WindowFrame.Exclusion.NONE) {
      return number == 0 ? start : end;
    }
    boolean ofPeers = exclusion != WindowFrame.Exclusion.CURRENT_ROW;
    int edge =
        switch (number) {
          case 0 -> start;
          case 1 -> ofPeers ? partitions.peerStarts()[row] : row;
          case 2 -> row;
          case 3 -> exclusion == WindowFrame.Exclusion.TIES ? row + 1 : row;
          case 4 -> ofPeers ? partitions.peerEnds()[row] : row + 1;
          default -> end;
        };
    return Math.clamp(edge, start, end);
  }
}
