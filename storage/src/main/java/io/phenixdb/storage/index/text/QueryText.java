package io.phenixdb.storage.index.text;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query as it was given.
 *
 * @param typos whether words are found in spite of typing errors
 * @param synonyms as {@link Synonyms} reads them; empty for none
 * @param tenants whose texts weigh the words; null for all texts of the index
 */
public record QueryText(
    QueryMode mode,
    String text,
    boolean typos,
    String synonyms,
    @NotSent @Nullable Tenants tenants) {
  /**
   * Some tenants of a table, or the rows that its policies show, or the rows that are in both.
   *
   * @param columnId that of the tenant column, or {@link #ANY}
   * @param names sorted and distinct
   * @param rowIds null for all rows of the tenants. It is compared by identity, and not written.
   */
  public record Tenants(int columnId, List<String> names, long @Nullable [] rowIds) {
    /** The column id with which only the row ids count. */
    public static final int ANY = -1;
  }

  /** A query whose words are weighed by all texts. */
  public QueryText(QueryMode mode, String text, boolean typos, String synonyms) {
    this(mode, text, typos, synonyms, null);
  }

  /** This query with the weights of some tenants' texts, or of all texts for null. */
  public QueryText among(@Nullable Tenants others) {
    return new QueryText(mode, text, typos, synonyms, others);
  }

  /** A query that finds its own words alone. */
  public QueryText(QueryMode mode, String text) {
    this(mode, text, false, "");
  }
}
