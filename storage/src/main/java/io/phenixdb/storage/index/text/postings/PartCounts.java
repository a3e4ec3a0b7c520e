package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.Spellings;
import java.util.List;

/**
 * The document frequencies over all parts of an index at one moment.
 *
 * @param fresh may have been frozen since, and is no longer written then
 * @param lock of the index, held while the fresh rows are asked
 */
record PartCounts(List<IndexSegment> frozen, IndexBuffer fresh, Object lock)
    implements QueryWeights.Counts {

  @Override
  public long textsWith(String word) {
    long count = 0;
    for (IndexSegment part : frozen) {
      count += part.count(word);
    }
    synchronized (lock) {
      WordPostings postings = fresh.find(word, false);
      return count + (postings == null ? 0 : postings.count());
    }
  }

  @Override
  public long textsWith(Spellings spellings) {
    long count = frozen.stream().mapToLong(part -> part.count(spellings)).sum();
    synchronized (lock) {
      return count + fresh.spelt(spellings).stream().mapToLong(WordPostings::count).sum();
    }
  }
}
