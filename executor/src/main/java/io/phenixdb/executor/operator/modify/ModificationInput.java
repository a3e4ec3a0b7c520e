package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a modification. A trigger can read the sequences that they advance, so a table with
 * triggers may need them one at a time. That form is compiled on first use. Thread-safe.
 */
public final class ModificationInput {
  private final Operator plain;
  private final Supplier<@Nullable Operator> forTriggers;
  private final @Nullable DeferringInput deferring;
  private volatile @Nullable Operator triggered;

  /**
   * An input.
   *
   * @param forTriggers returns null if the plain one serves triggers too
   * @param deferring null unless it is an update that may keep large values
   */
  public ModificationInput(
      Operator plain,
      Supplier<@Nullable Operator> forTriggers,
      @Nullable DeferringInput deferring) {
    this.deferring = deferring;
    this.plain = plain;
    this.forTriggers = forTriggers;
  }

  /** The rows for a table without triggers, each of which is written as soon as it is read. */
  BatchCursor stream(ExecutionContext context) {
    return deferring != null && deferring.open(context) instanceof BatchCursor rows
        ? rows
        : plain.open(context);
  }

  Operator rows(boolean hasTriggers) {
    if (!hasTriggers) {
      return plain;
    }
    Operator rows = triggered;
    if (rows == null) {
      rows = Objects.requireNonNullElse(forTriggers.get(), plain);
      triggered = rows;
    }
    return rows;
  }
}
