package io.phenixdb.sqltests.reference;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/** The outcomes that the reference has found for a statement. Immutable. */
public final class Expectation {
  static final String TOO_LARGE = "too many rows";
  static final String OPEN = "too many possible answers";
  static final String NOT_BOUND = "an error of the binder";
  static final String TRIGGERS = "a table with triggers";

  private final List<Possibility> possibilities;
  private final String limitation;

  /**
   * An expectation.
   *
   * @param limitation why there may be other outcomes; empty if these are all
   */
  Expectation(List<Possibility> possibilities, String limitation) {
    this.possibilities = List.copyOf(possibilities);
    this.limitation = limitation;
  }

  /** Judges what a database did. An internal error is always wrong. */
  public Verdict judge(Outcome outcome) {
    if (outcome.isInternalError()) {
      return Verdict.WRONG;
    }
    return possibilities.stream()
        .map(each -> each.judge(outcome))
        .reduce(
            limitation.isEmpty() ? Verdict.WRONG : Verdict.UNKNOWN,
            BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /** Whether the statement reads too many rows for nested loops. */
  public boolean isTooLarge() {
    return limitation.equals(TOO_LARGE);
  }

  /** Whether SQL allows more outcomes than were tried. */
  public boolean isOpen() {
    return limitation.equals(OPEN);
  }

  /** Whether the binder accepts the statement. */
  public boolean isBound() {
    return !limitation.equals(NOT_BOUND);
  }

  /** Whether the statement fires triggers, which only another database can judge. */
  public boolean needsPeer() {
    return limitation.equals(TRIGGERS);
  }

  /** Why a verdict can be unknown. */
  public String limitation() {
    return limitation.isEmpty() ? "an error that a plan may skip" : limitation;
  }

  /** The qualified names of the tables that the statement may change. */
  public Set<String> tables() {
    Set<String> names = new TreeSet<>();
    for (Possibility each : possibilities) {
      if (each instanceof Possibility.Success success) {
        names.addAll(success.tables().keySet());
      }
    }
    return names;
  }

  @Override
  public String toString() {
    if (possibilities.isEmpty()) {
      return "nothing, because of " + limitation;
    }
    int others = possibilities.size() - 1;
    return possibilities.getFirst() + (others == 0 ? "" : ", or one of " + others + " others");
  }
}
