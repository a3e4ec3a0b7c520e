package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.Operator;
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
  private volatile @Nullable Operator triggered;

  /** An input; {@code forTriggers} returns null if the plain one serves triggers too. */
  public ModificationInput(Operator plain, Supplier<@Nullable Operator> forTriggers) {
    this.plain = plain;
    this.forTriggers = forTriggers;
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
