package io.phenixdb.storage.index.text.analysis;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;

/** Brings the words of a text without markup into the form that an index tokenizes. Immutable. */
public record TextNormalizer(TextOptions options) {
  private static final String SOFT_HYPHEN = "\u00AD";

  /** Symbols stay as they are, or the trade mark sign would become the end of a word. */
  private static final Pattern LETTERS = Pattern.compile("[\\p{L}\\p{M}\\p{Nd}]++");

  private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}\\p{M}\\p{N}_]++");

  /** Within {@code maxRetry}, {@code HTTPServer} and {@code System.out}; not in {@code URLs}. */
  private static final Pattern BOUNDARY =
      Pattern.compile(
          "(?<=[\\p{Ll}\\p{Nd}])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}(?!s\\b)\\p{Ll})"
              + "|(?<=\\p{L})\\.(?=\\p{L})");

  /** The most characters that one letter folds to. */
  private static final int MAX_FOLDED = 4;

  /** The text with its letters and digits in Unicode's form NFKC, and without soft hyphens. */
  public static String composed(String text) {
    String joined = text.replace(SOFT_HYPHEN, "");
    return Normalizer.isNormalized(joined, Normalizer.Form.NFKC)
        ? joined
        : LETTERS
            .matcher(joined)
            .replaceAll(run ->
                Matcher.quoteReplacement(Normalizer.normalize(run.group(), Normalizer.Form.NFKC)));
  }

  /** The text as it is tokenized. */
  public String normalized(String text) {
    String composed = composed(text);
    return folded(
        options.splitIdentifiers() ? BOUNDARY.matcher(composed).replaceAll(" ") : composed);
  }

  /**
   * The identifiers that are split, each as one word. So {@code postgresql} finds {@code
   * PostgreSQL}, and {@code maxRetry} ranks {@code max_retry} above other texts with its parts.
   */
  public List<String> joinedIdentifiers(String text) {
    if (!options.splitIdentifiers()) {
      return List.of();
    }
    return IDENTIFIER
        .matcher(composed(text))
        .results()
        .map(MatchResult::group)
        .filter(
            name -> BOUNDARY.matcher(name).find() || name.replace('_', ' ').strip().contains(" "))
        .map(name -> folded(name.replace("_", "")))
        .toList();
  }

  /** The text without accents and in lower case, if the options say so. */
  public String folded(String text) {
    if (!options.unaccent()) {
      return text;
    }
    StringBuilder out = new StringBuilder(text.length());
    text.codePoints().forEach(letter -> fold(letter, out));
    return out.toString().toLowerCase(Locale.ROOT);
  }

  /** In other scripts, marks make letters of their own. */
  private static void fold(int letter, StringBuilder out) {
    if (letter < 0x80) {
      out.append((char) letter);
      return;
    }
    Character.UnicodeScript script = Character.UnicodeScript.of(letter);
    if (script == Character.UnicodeScript.LATIN || script == Character.UnicodeScript.GREEK) {
      String decomposed = Normalizer.normalize(Character.toString(letter), Normalizer.Form.NFD);
      char[] base = Character.toChars(decomposed.codePointAt(0));
      char[] ascii = new char[MAX_FOLDED * base.length];
      out.append(ascii, 0, ASCIIFoldingFilter.foldToASCII(base, 0, ascii, 0, base.length));
    } else if (Character.UnicodeBlock.of(letter)
        != Character.UnicodeBlock.COMBINING_DIACRITICAL_MARKS) {
      out.appendCodePoint(letter);
    }
  }
}
