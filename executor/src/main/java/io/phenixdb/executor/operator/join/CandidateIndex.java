package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.column.batch.Batch;

/**
 * An index over the right rows of a join that has no common equality keys. It returns a superset of
 * the partners of a left row. Read-only once built.
 */
public interface CandidateIndex {
  /** Prepares the search for the rows of a left batch. */
  Candidates search(Batch left, ExecutionContext context);

  /** Bytes held. */
  long sizeBytes();

  /** Builds an index over right rows. */
  @FunctionalInterface
  interface Factory {
    CandidateIndex build(Batch right, ExecutionContext context);
  }

  /** Iterates over the candidates of one left row at a time. Confined to one thread. */
  interface Candidates {
    /** What {@link #next} returns after the last candidate. */
    int END = -1;

    /** Moves to a row of the left batch. */
    void start(int leftRow);

    /** The position of the next right row, each at most once, or {@link #END}. */
    int next();
  }

  /**
   * Two values of one form that the condition compares.
   *
   * @param left over left rows
   * @param right over right rows
   */
  record Operands(Evaluator left, Evaluator right) {}
}
