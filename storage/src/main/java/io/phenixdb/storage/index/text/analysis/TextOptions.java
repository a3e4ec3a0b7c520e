package io.phenixdb.storage.index.text.analysis;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of a full-text index that normalizes its texts and keeps unstemmed words. An index
 * without them was built by an earlier release, and does neither.
 *
 * @param unaccent whether accents are removed from Latin and Greek letters
 * @param stopWords separated by commas or blanks; null for those of the language
 * @param splitIdentifiers whether {@code camelCase} and {@code dotted.names} are split into words
 * @param keepsMarkup whether HTML tags and entities are words; false in the indexes of release
 *     0.5.0
 */
public record TextOptions(
    boolean unaccent, @Nullable String stopWords, boolean splitIdentifiers, boolean keepsMarkup) {
  /** Those of an index that names none. */
  public static final TextOptions DEFAULT = new TextOptions(false, null, false, true);

  /** The revision that knows {@link #keepsMarkup}. */
  public static final int MARKUP_REVISION = 6;

  /** These options with markup kept or skipped. */
  public TextOptions keepingMarkup(boolean keeps) {
    return new TextOptions(unaccent, stopWords, splitIdentifiers, keeps);
  }

  /** Whether words are treated as {@code to_tsvector} treats them, wherever they are found. */
  public boolean hasUsualWords() {
    return keepingMarkup(true).equals(DEFAULT);
  }

  /** The options that are not at their defaults, by their names in SQL. */
  public Map<String, String> written() {
    Map<String, String> options = new LinkedHashMap<>();
    if (unaccent) {
      options.put("unaccent", "true");
    }
    if (stopWords != null) {
      options.put("stop_words", stopWords.isEmpty() ? "none" : stopWords);
    }
    if (splitIdentifiers) {
      options.put("split_identifiers", "true");
    }
    if (!keepsMarkup) {
      options.put("skip_markup", "true");
    }
    return options;
  }
}
