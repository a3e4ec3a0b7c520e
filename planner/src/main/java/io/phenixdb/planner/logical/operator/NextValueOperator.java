package io.phenixdb.planner.logical.operator;

import io.phenixdb.storage.catalog.SequenceDefinition;
import org.apache.calcite.rel.type.RelDataType;

/** The next value of a sequence, another one for each row. Immutable. */
public final class NextValueOperator extends TypedOperator {
  private final long sequenceId;

  /** The operator of a sequence. */
  public NextValueOperator(SequenceDefinition sequence, RelDataType type) {
    super("NEXT VALUE FOR " + sequence.name(), type);
    this.sequenceId = sequence.id();
  }

  /** The id of the sequence. */
  public long sequenceId() {
    return sequenceId;
  }

  @Override
  public boolean isDeterministic() {
    return false;
  }
}
