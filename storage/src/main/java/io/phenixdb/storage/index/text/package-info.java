/**
 * Search by words: {@link io.phenixdb.storage.index.text.TextLanguage} takes texts apart into
 * words, {@link io.phenixdb.storage.index.text.QueryReader} makes a {@link
 * io.phenixdb.storage.index.text.TextQuery} of what a user typed, {@link
 * io.phenixdb.storage.index.text.Bm25} says how well a text fits. Lucene's analyzers do the first,
 * its automata tell misspelt words; its index is not used.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.text;

import org.jspecify.annotations.NullMarked;
