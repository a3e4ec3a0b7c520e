package io.phenixdb.embeddings;

/** Shortens texts. */
final class Texts {
  private Texts() {}

  /** At most the first {@code characters} of a text, without half of a surrogate pair. */
  static String beginning(String text, int characters) {
    if (text.length() <= characters) {
      return text;
    }
    boolean withinPair = Character.isLowSurrogate(text.charAt(characters));
    return text.substring(0, withinPair ? characters - 1 : characters);
  }
}
