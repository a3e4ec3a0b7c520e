package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Bm25;
import io.phenixdb.storage.index.text.Spellings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows with their words, as one search reads them. */
interface PartView {
  /** Length code of a row whose texts are all NULL: it is no text. */
  int NO_TEXT = Bm25.MOST_CODE + 1;

  /** Number of documents; a document is a row, by its number in this part. */
  int documents();

  RowRuns rows();

  /** Length codes of the documents. */
  byte[] lengths();

  /**
   * The documents with a word, or null when there are none.
   *
   * @param withPositions whether the positions are wanted, too
   */
  @Nullable WordPostings find(String word, boolean withPositions);

  /** The documents with each of the words that count, without positions. */
  List<WordPostings> spelt(Spellings spellings);

  /**
   * The documents with each of the terms that start so.
   *
   * @param unstemmed whether unstemmed words count, or only stems
   */
  List<WordPostings> startingWith(String start, boolean unstemmed, boolean withPositions);
}
