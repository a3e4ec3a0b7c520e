package io.phenixdb.storage.transaction;

import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.table.state.SequenceState;

/** An operation on a committed sequence, which needs no transaction. */
public sealed interface SequenceUse {
  /** The id of the sequence. */
  long sequenceId();

  /** Does it, and returns the first value that it takes, or the value that it passes. */
  long applyTo(SequenceState sequence);

  /** Takes consecutive values. */
  @WireName("Take")
  record Take(long sequenceId, int count) implements SequenceUse {
    @Override
    public long applyTo(SequenceState sequence) {
      return sequence.take(count);
    }
  }

  /** Passes a value that was inserted explicitly. */
  @WireName("Advance")
  record Advance(long sequenceId, long value) implements SequenceUse {
    @Override
    public long applyTo(SequenceState sequence) {
      sequence.advanceBeyond(value);
      return value;
    }
  }
}
