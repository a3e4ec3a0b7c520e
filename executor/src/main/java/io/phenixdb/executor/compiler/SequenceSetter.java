package io.phenixdb.executor.compiler;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.util.BitSet;

/**
 * Computes {@code setval} for a batch. Setting a sequence waits for the log, and nothing in the
 * statement reads the sequence between two rows of a batch. Of consecutive calls for one sequence,
 * only those that leave a trace are therefore made: the last one, and the last one that sets {@code
 * currval}. Confined to one batch and thread.
 */
final class SequenceSetter implements RowFunction {
  private final Arguments args;

  /** The rows whose effects a later row replaces. */
  private final BitSet superseded = new BitSet();

  SequenceSetter(Arguments args) {
    this.args = args;
    SequenceDefinition following = null;
    boolean takenLater = false;
    for (int row = args.rows() - 1; row >= 0; row--) {
      if (hasNull(row)) {
        continue;
      }
      long id = args.longAt(0, row);
      boolean continues = following != null && following.id() == id;
      SequenceDefinition sequence = continues ? following : args.context().sequence(id);
      long value = args.longAt(1, row);
      if (sequence == null || value < sequence.minValue() || value > sequence.maxValue()) {
        following = null; // This call fails, and the calls before it must have had their effects.
        continue;
      }
      takenLater &= continues;
      superseded.set(row, continues && (takenLater || !isTaken(row)));
      takenLater |= isTaken(row);
      following = sequence;
    }
  }

  private boolean hasNull(int row) {
    return args.isNull(0, row) || args.isNull(1, row) || (args.count() > 2 && args.isNull(2, row));
  }

  private boolean isTaken(int row) {
    return args.count() < 3 || args.longAt(2, row) != 0;
  }

  @Override
  public void apply(int row, ColumnBuilder out) {
    long value = args.longAt(1, row);
    if (!superseded.get(row)) {
      args.context().setSequenceValue(args.longAt(0, row), value, isTaken(row));
    }
    out.appendLong(value);
  }
}
