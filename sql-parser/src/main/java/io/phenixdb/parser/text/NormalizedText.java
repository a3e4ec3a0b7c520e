package io.phenixdb.parser.text;

import java.util.Locale;
import java.util.Set;

/**
 * A statement without its values: each literal and parameter is {@code $n}, and comments are gone.
 * Statements that differ only in values, spacing and the case of keywords have the same hash.
 *
 * @param text at most {@value #MAX_CHARACTERS} characters
 * @param hash of the tokens in the first {@value #MAX_HASHED_CHARACTERS} characters, stable across
 *     processes
 */
public record NormalizedText(String text, long hash) {
  /** A longer text is truncated. */
  public static final int MAX_CHARACTERS = 4_096;

  /** Bounds the work for statements that load many rows. */
  private static final int MAX_HASHED_CHARACTERS = 32_768;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /** A minus sign after one of these tokens belongs to the number that follows it. */
  private static final Set<String> BEFORE_VALUE =
      Set.of("=", "<", ">", "(", "[", ",", "between", "and");

  /** Normalizes the first statement of a text; the rows that follow a COPY are left out. */
  public static NormalizedText of(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    StringBuilder text = new StringBuilder();
    long hash = FNV_OFFSET;
    int values = 0;
    int end = 0;
    String previous = "";
    while (end < MAX_HASHED_CHARACTERS && tokens.nextSignificant() && !tokens.is(';')) {
      boolean spaced = tokens.start() > end && !text.isEmpty();
      if (tokens.is('-') && BEFORE_VALUE.contains(previous) && precedesNumber(tokens)) {
        var unused = tokens.nextSignificant();
      }
      end = tokens.end();
      boolean value = isValue(tokens);
      previous = value ? "?" : folded(tokens);
      hash = mix(hash, previous);
      if (text.length() < MAX_CHARACTERS) {
        text.append(spaced ? " " : "").append(value ? "$" + ++values : tokens.text());
      }
    }
    text.setLength(Math.min(text.length(), MAX_CHARACTERS));
    return new NormalizedText(text.toString(), hash);
  }

  private static boolean precedesNumber(SqlTokens tokens) {
    SqlTokens ahead = tokens.copy();
    return ahead.nextSignificant() && ahead.kind() == SqlTokens.Kind.NUMBER;
  }

  private static boolean isValue(SqlTokens tokens) {
    return switch (tokens.kind()) {
      case STRING, NUMBER, PARAMETER -> true;
      case SIGN -> tokens.is('?');
      case SPACE, COMMENT, WORD, NAME -> false;
    };
  }

  private static String folded(SqlTokens tokens) {
    String token = tokens.text();
    return tokens.kind() == SqlTokens.Kind.WORD ? token.toLowerCase(Locale.ROOT) : token;
  }

  private static long mix(long hash, String token) {
    for (int i = 0; i < token.length(); i++) {
      hash = (hash ^ token.charAt(i)) * FNV_PRIME;
    }
    return (hash ^ ' ') * FNV_PRIME;
  }
}
