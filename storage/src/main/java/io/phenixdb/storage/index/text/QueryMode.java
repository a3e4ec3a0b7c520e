package io.phenixdb.storage.index.text;

/** The syntax of a full-text query. */
public enum QueryMode {
  /** Any of the words: {@code MATCH ... AGAINST (... IN NATURAL LANGUAGE MODE)}. */
  NATURAL,
  /** {@code + - * "phrase" ( )}: {@code MATCH ... AGAINST (... IN BOOLEAN MODE)}. */
  BOOLEAN,
  /** All of the words: {@code plainto_tsquery}. */
  PLAIN,
  /** The words one after the other: {@code phraseto_tsquery}. */
  PHRASE,
  /** {@code "phrase" or -word}, else all of the words: {@code websearch_to_tsquery}. */
  WEB,
  /** {@code & | ! <-> ( ) :*}: {@code to_tsquery}. */
  OPERATORS,
  /** What {@link TsQuery#text} writes: the same signs, words as they are indexed. */
  LEXEMES
}
