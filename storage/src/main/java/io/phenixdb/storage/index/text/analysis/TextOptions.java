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
 */
public record TextOptions(boolean unaccent, @Nullable String stopWords, boolean splitIdentifiers) {
  /** Those of an index that names none. */
  public static final TextOptions DEFAULT = new TextOptions(false, null, false);

  /** The revision of the protocol between nodes that knows these options. */
  public static final int REVISION = 4;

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
    return options;
  }
}
