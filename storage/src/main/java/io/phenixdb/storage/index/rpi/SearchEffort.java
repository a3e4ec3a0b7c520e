package io.phenixdb.storage.index.rpi;

/**
 * The effort parameters of a tree search.
 *
 * @param leaves leaves to scan
 * @param beam inner nodes to open on each level
 * @param slack standard errors by which an estimate is lowered before it may rule a vector out
 */
record SearchEffort(int leaves, int beam, float slack) {
  /** Rows below which a search is careful, and the least slack that it has then. */
  private static final int FEW_ROWS = 5;

  private static final float CAREFUL_SLACK = 1.8f;

  /** Nodes that are opened for few leaves too: one costs less than a leaf that is missed. */
  private static final int LEAST_BEAM = 64;

  private static final double SLACK_GROWTH = 0.25;

  /** Effort that scans this many leaves. */
  static SearchEffort of(int leaves, float slack) {
    return new SearchEffort(leaves, Math.max(LEAST_BEAM, leaves), slack);
  }

  /** The slack grows with a widening, because a small one caps the recall. */
  SearchEffort widened(int widening) {
    return new SearchEffort(leaves, beam, slack * (float) Math.pow(widening, SLACK_GROWTH));
  }

  /**
   * The effort for this many rows, given the one for ten. Of few rows all are near the bound, where
   * an estimate that is too high loses them, and the bound lets little through.
   */
  SearchEffort forRows(int k) {
    return k < FEW_ROWS && slack < CAREFUL_SLACK
        ? new SearchEffort(leaves, beam, CAREFUL_SLACK)
        : this;
  }
}
