package io.phenixdb.storage.index.text;

/**
 * A query as it was given.
 *
 * @param typos whether words are found in spite of typing errors
 * @param synonyms as {@link Synonyms} reads them; empty for none
 */
public record QueryText(QueryMode mode, String text, boolean typos, String synonyms) {
  /** A query that finds its own words alone. */
  public QueryText(QueryMode mode, String text) {
    this(mode, text, false, "");
  }
}
