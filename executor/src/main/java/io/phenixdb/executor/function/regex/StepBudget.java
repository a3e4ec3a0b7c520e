package io.phenixdb.executor.function.regex;

/**
 * The check of a {@link WatchedText} that ends a backtracking search when it is cancelled or takes
 * too many steps. Confined to one thread.
 */
final class StepBudget implements Runnable {
  private static final long BASE_STEPS = 100_000_000;
  private static final long STEPS_PER_CHARACTER = 100;

  private final Runnable cancellation;
  private long stepsLeft;

  StepBudget(int textLength, Runnable cancellation) {
    this.cancellation = cancellation;
    this.stepsLeft = BASE_STEPS + STEPS_PER_CHARACTER * textLength;
  }

  @Override
  public void run() {
    cancellation.run();
    stepsLeft -= WatchedText.ACCESSES_PER_CHECK;
    if (stepsLeft <= 0) {
      throw RegexSearch.tooComplex();
    }
  }
}
