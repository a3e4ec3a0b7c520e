package io.phenixdb.executor.function.regex;

/**
 * A text that runs a check while it is read. A regular expression may backtrack for hours, and
 * reading characters is all that it lets its caller see. Confined to one thread.
 */
final class WatchedText implements CharSequence {
  /** How many calls of {@link #charAt} and {@link #length} lie between two checks. */
  static final int ACCESSES_PER_CHECK = 1 << 16;

  private final String text;
  private final Runnable check;
  private int accesses;

  /**
   * Watches a text.
   *
   * @param check throws when the reading has to stop
   */
  WatchedText(String text, Runnable check) {
    this.text = text;
    this.check = check;
  }

  private void countAccess() {
    if ((++accesses & (ACCESSES_PER_CHECK - 1)) == 0) {
      check.run();
    }
  }

  @Override
  public char charAt(int index) {
    countAccess();
    return text.charAt(index);
  }

  @Override
  public int length() {
    countAccess();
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
