package io.phenixdb.parser;

/**
 * A text that runs a check while it is read. A regular expression may backtrack for hours, and
 * reading characters is all that it lets its caller see. Confined to one thread.
 */
public final class WatchedText implements CharSequence {
  private static final int CHECK_MASK = (1 << 16) - 1;

  private final String text;
  private final Runnable check;
  private int reads;

  /**
   * Watches a text.
   *
   * @param check throws when the reading has to stop
   */
  public WatchedText(String text, Runnable check) {
    this.text = text;
    this.check = check;
  }

  @Override
  public char charAt(int index) {
    if ((++reads & CHECK_MASK) == 0) {
      check.run();
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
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
