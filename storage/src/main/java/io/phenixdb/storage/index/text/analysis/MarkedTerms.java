package io.phenixdb.storage.index.text.analysis;

/**
 * The terms that an index has beside its stems. A NUL marks them, which no tokenizer emits.
 *
 * <ul>
 *   <li>An unstemmed word ends with the mark, so that it shares its prefixes with the stems.
 *   <li>A lexeme of {@code to_tsvector} starts with it. Only a row whose stems differ from its
 *       lexemes has those, and such a row also has {@link #OWN_LEXEMES}.
 * </ul>
 */
public final class MarkedTerms {
  /** The mark. */
  public static final char MARK = '\0';

  /** The term of the rows with marked lexemes. */
  public static final String OWN_LEXEMES = String.valueOf(MARK);

  private MarkedTerms() {}

  /** The term of a word as it is written. */
  public static String unstemmed(String word) {
    return word + MARK;
  }

  public static boolean isUnstemmed(String term) {
    return !term.isEmpty() && term.charAt(term.length() - 1) == MARK;
  }

  /** The term of a lexeme of {@code to_tsvector}. */
  public static String lexeme(String word) {
    return MARK + word;
  }
}
