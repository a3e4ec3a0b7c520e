package io.phenixdb.storage.index.text;

import java.util.List;

/** The words of a {@code tsvector}, as queries match and rank them. */
public sealed interface Words permits WordList, StoredWords {
  /** The word of a lexeme, or all words that start with a prefix, in their order. */
  List<WordPlaces> find(TsQuery.Lexeme lexeme);

  /** The number of distinct words. */
  int size();

  /** The number of occurrences; a word without positions counts once. */
  int length();
}
