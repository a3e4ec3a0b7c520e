package io.phenixdb.executor.function.regex;

/**
 * A text that counts the steps of {@code java.util.regex} by its accesses, and ends a search that
 * is cancelled or takes too many. Confined to one thread.
 */
final class MeteredText implements CharSequence {
  /**
   * An empty lookahead. With transparent bounds it asks for the length of the text, so that
   * branches that read no character are counted too.
   */
  static final String TICK = "(?=)";

  private static final long BASE_STEPS = 100_000_000;
  private static final long STEPS_PER_CHARACTER = 100;
  private static final int CHECK_MASK = (1 << 16) - 1;

  private final String text;
  private final Runnable cancellation;
  private long stepsLeft;

  MeteredText(String text, Runnable cancellation) {
    this.text = text;
    this.cancellation = cancellation;
    this.stepsLeft = BASE_STEPS + STEPS_PER_CHARACTER * text.length();
  }

  private void step() {
    if ((--stepsLeft & CHECK_MASK) == 0) {
      cancellation.run();
      if (stepsLeft <= 0) {
        throw RegexSearch.tooComplex();
      }
    }
  }

  @Override
  public char charAt(int index) {
    step();
    return text.charAt(index);
  }

  @Override
  public int length() {
    step();
    return text.length();
  }

  @Override
  public CharSequence subSequence(int from, int to) {
    return text.substring(from, to);
  }

  @Override
  public String toString() {
    return text;
  }
}
