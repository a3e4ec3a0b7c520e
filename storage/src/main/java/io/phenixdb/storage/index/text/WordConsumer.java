package io.phenixdb.storage.index.text;

/** Takes the words of a text in their order. */
@FunctionalInterface
public interface WordConsumer {
  /**
   * Takes a word.
   *
   * @param word as it is indexed: in lower case, without its ending
   * @param position of the word in the text, from 0; stop words count, though they are left out
   * @param start of what stands in the text, in characters
   * @param end behind it
   */
  void accept(String word, int position, int start, int end);
}
