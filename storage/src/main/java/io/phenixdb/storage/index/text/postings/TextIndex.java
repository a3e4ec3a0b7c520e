package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.Bm25;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows by the words of their texts. Thread-safe: one writer, one thread that maintains it,
 * any number of searches. The lock is held for as long as it takes to enter a row's words or to
 * look up those of a query, not while texts are taken apart or scored.
 */
public final class TextIndex {
  /** Up to this many rows are looked up in the posting lists, instead of testing each entry. */
  public static final int FEW_ROWS = 4_096;

  private static final long SMALL_MERGE_BYTES = 1 << 20;

  private final TextAnalyzer analyzer;
  private final GraphMemory memory;
  private final Object lock = new Object();

  /** Guarded by the lock, as everything below. */
  private List<Part> parts = List.of();

  private IndexBuffer fresh = new IndexBuffer();
  private BitSet freshRemoved = new BitSet();
  private long changes;

  /**
   * Frozen rows.
   *
   * @param removed documents of rows that are gone; guarded by the lock
   */
  record Part(IndexSegment rows, BitSet removed) {
    int live() {
      return rows.documents() - removed.cardinality();
    }
  }

  /** An empty index. */
  public TextIndex(TextAnalyzer analyzer, GraphMemory memory) {
    this.analyzer = analyzer;
    this.memory = memory;
  }

  /** Takes the texts apart that are given to the index, and those of queries. */
  public TextAnalyzer analyzer() {
    return analyzer;
  }

  /**
   * Adds a row.
   *
   * @param texts of the indexed columns
   */
  public void add(long rowId, @Nullable String... texts) {
    RowWords words = new RowWords(rowId, analyzer, texts);
    synchronized (lock) {
      fresh.add(words);
      changes++;
      if (fresh.isFull()) {
        freeze();
      }
    }
  }

  private void freeze() {
    if (fresh.documents() > 0) {
      List<Part> more = new ArrayList<>(parts);
      more.add(new Part(fresh.freeze(memory), freshRemoved));
      parts = List.copyOf(more);
      fresh = new IndexBuffer();
      freshRemoved = new BitSet();
    }
  }

  /** Forgets a row that no snapshot can see any more; nothing happens when it is not there. */
  public void remove(long rowId) {
    synchronized (lock) {
      int document = fresh.rows().document(rowId);
      if (document >= 0) {
        freshRemoved.set(document);
        return;
      }
      for (Part part : parts) {
        document = part.rows.document(rowId);
        if (document >= 0) {
          part.removed.set(document);
          return;
        }
      }
    }
  }

  /** The current statistics. Deleted rows count until their part is merged, as in Lucene. */
  public CorpusStatistics statistics() {
    PartCounts counts;
    long texts;
    long length;
    synchronized (lock) {
      counts = new PartCounts(parts.stream().map(Part::rows).toList(), fresh, lock);
      texts = fresh.texts();
      length = fresh.length();
    }
    for (IndexSegment part : counts.frozen()) {
      texts += part.texts();
      length += part.length();
    }
    return new CorpusStatistics(texts, length, counts);
  }

  /**
   * How many of some rows have each word.
   *
   * @param few the ids of those rows if they are no more than {@link #FEW_ROWS}, so that a count
   *     skips through the word's posting lists; else null. The array is kept and reordered.
   */
  public QueryWeights.Counts countsAmong(RowFilter rows, long @Nullable [] few) {
    FewRows listed = few == null ? null : new FewRows(few);
    return new QueryWeights.Counts() {
      @Override
      public long textsWith(String word) {
        return count(
            part -> Stream.ofNullable(part.find(word, false)).toList(),
            rows,
            listed instanceof FewRows known ? part -> known.count(part, word) : null);
      }

      @Override
      public long textsWith(Spellings spellings) {
        return count(part -> part.spelt(spellings), rows, null);
      }
    };
  }

  /**
   * Counts the entries of some posting lists that pass a filter.
   *
   * @param skipping counts in a frozen part; null to read its lists completely
   */
  private long count(
      Function<PartView, List<WordPostings>> words,
      RowFilter filter,
      @Nullable ToLongFunction<IndexSegment> skipping) {
    List<Part> frozen;
    RowRuns latestRows;
    List<WordPostings> latest;
    synchronized (lock) {
      frozen = parts;
      latestRows = fresh.rows();
      latest = words.apply(fresh);
    }
    long count = latestRows.count(latest, filter);
    for (Part part : frozen) {
      count +=
          skipping == null
              ? part.rows.rows().count(words.apply(part.rows), filter)
              : skipping.applyAsLong(part.rows);
    }
    return count;
  }

  /** The length of a row's text as scores use it, in words; -1 if the index has no such text. */
  public int words(long rowId) {
    synchronized (lock) {
      int code = PartView.NO_TEXT;
      int document = -1;
      for (int i = 0; i < parts.size() && document < 0; i++) {
        IndexSegment part = parts.get(i).rows;
        document = part.document(rowId);
        code = document < 0 ? code : part.lengths()[document] & 0xFF;
      }
      if (document < 0 && (document = fresh.rows().document(rowId)) >= 0) {
        code = fresh.lengths()[document] & 0xFF;
      }
      return code == PartView.NO_TEXT ? -1 : Bm25.length(code);
    }
  }

  /**
   * Searches the rows that are there now.
   *
   * @param skipping searches a frozen part; null to read its lists completely
   * @param hits makes what takes the documents of a part with some rows
   */
  private void search(
      TextQuery query,
      QueryWeights weights,
      @Nullable BiConsumer<IndexSegment, PartSearch.Hits> skipping,
      Function<RowRuns, PartSearch.Hits> hits) {
    List<Part> frozen;
    PartSearch latest;
    synchronized (lock) {
      frozen = parts;
      latest = fresh.documents() == 0 ? null : new PartSearch(fresh, query, weights);
    }
    if (latest != null) {
      latest.run(hits.apply(latest.rows()));
    }
    for (Part part : frozen) {
      if (skipping == null) {
        new PartSearch(part.rows, query, weights).run(hits.apply(part.rows.rows()));
      } else {
        skipping.accept(part.rows, hits.apply(part.rows.rows()));
      }
    }
  }

  /**
   * Lists whose scores add up to those of a query. The posting lists of plain words are not read
   * yet. The lists may have rows that are gone.
   */
  public List<ScoredList> lists(TextQuery query, QueryWeights weights) {
    List<ScoredList> lists = new ArrayList<>();
    BiConsumer<IndexSegment, PartSearch.Hits> deferring = null;
    if (MaxScoreSearch.words(query) instanceof List<String> words) {
      deferring = (part, _) -> words.forEach(word -> part.addLists(word, weights, lists));
    }
    Collected found = new Collected();
    search(query, weights, deferring, rows -> new All(rows, RowFilter.ALL, found));
    lists.add(new ScoredRows(new TextMatches(found.rowIds, found.scores, found.count)));
    return lists;
  }

  /**
   * The rows that match best, best first; of equal scores the smaller row ids.
   *
   * @param limit most rows
   * @param filter rows that count; asked about those alone whose scores suffice
   */
  public TextMatches best(TextQuery query, QueryWeights weights, int limit, RowFilter filter) {
    HighestScores best = new HighestScores(limit);
    MaxScoreSearch skipping = MaxScoreSearch.of(query, weights);
    search(
        query,
        weights,
        skipping == null ? null : skipping::run,
        rows -> new Best(rows, filter, best));
    return best.drain();
  }

  /**
   * As {@link #best}, for a filter that accepts only some of up to {@link #FEW_ROWS} rows.
   *
   * @param few their ids; the array is reordered
   */
  public TextMatches bestAmong(
      TextQuery query, QueryWeights weights, int limit, RowFilter filter, long[] few) {
    if (!(MaxScoreSearch.words(query) instanceof List<String> words)) {
      return best(query, weights, limit, filter);
    }
    HighestScores best = new HighestScores(limit);
    FewRows listed = new FewRows(few);
    List<WordScore> scores = WordScore.of(words, weights, few.length);
    search(
        query,
        weights,
        (part, hits) -> listed.search(part, words, scores, hits),
        rows -> new Best(rows, filter, best));
    return best.drain();
  }

  private record Best(RowRuns rows, RowFilter filter, HighestScores best)
      implements PartSearch.Hits {
    @Override
    public double least() {
      return best.least();
    }

    @Override
    public void add(int document, double score) {
      long rowId = rows.rowId(document);
      if (best.wants(score, rowId) && filter.accepts(rowId)) {
        best.offer(score, rowId);
      }
    }
  }

  /** All rows that match. */
  public TextMatches all(TextQuery query, QueryWeights weights, RowFilter filter) {
    Collected found = new Collected();
    search(query, weights, null, rows -> new All(rows, filter, found));
    return new TextMatches(found.rowIds, found.scores, found.count);
  }

  private record All(RowRuns rows, RowFilter filter, Collected found) implements PartSearch.Hits {
    @Override
    public double least() {
      return 0;
    }

    @Override
    public void add(int document, double score) {
      long rowId = rows.rowId(document);
      if (filter.accepts(rowId)) {
        found.add(rowId, score);
      }
    }
  }

  private static final class Collected {
    private long[] rowIds = new long[64];
    private double[] scores = new double[64];
    private int count;

    void add(long rowId, double score) {
      if (count == rowIds.length) {
        rowIds = Arrays.copyOf(rowIds, 2 * count);
        scores = Arrays.copyOf(scores, 2 * count);
      }
      rowIds[count] = rowId;
      scores[count++] = score;
    }
  }

  /** Background work: merges parts, as long as that pays and there is memory for it. */
  public void maintain() {
    for (List<Part> due = due(); !due.isEmpty() && fits(due); due = due()) {
      merge(due);
    }
  }

  /** The merged dictionary grows by copying, and is copied once more at the end. */
  private static boolean fits(List<Part> merged) {
    long bytes = merged.stream().mapToLong(part -> part.rows.memoryBytes()).sum();
    return bytes < SMALL_MERGE_BYTES || MemoryPool.OF_PROCESS.hasRoom(3 * bytes);
  }

  private List<Part> due() {
    synchronized (lock) {
      return MergePolicy.due(parts);
    }
  }

  private void merge(List<Part> due) {
    List<PartMerger.Input> inputs = new ArrayList<>();
    synchronized (lock) {
      for (Part part : due) {
        inputs.add(new PartMerger.Input(part.rows, (BitSet) part.removed.clone()));
      }
    }
    Part merged = new Part(PartMerger.merge(inputs, memory), new BitSet());
    synchronized (lock) {
      for (int i = 0; i < due.size(); i++) {
        BitSet since = (BitSet) due.get(i).removed.clone();
        since.andNot(inputs.get(i).removed());
        RowRuns rows = due.get(i).rows.rows();
        since.stream().forEach(old -> merged.removed.set(merged.rows.document(rows.rowId(old))));
      }
      List<Part> left = new ArrayList<>(parts);
      left.removeIf(part -> due.stream().anyMatch(gone -> gone == part));
      if (merged.rows.documents() > 0) {
        left.add(merged);
      }
      parts = List.copyOf(left);
    }
  }

  /** Rows added since it was made. */
  public long changes() {
    synchronized (lock) {
      return changes;
    }
  }

  /** Rows in it, those without a text too. */
  public long size() {
    synchronized (lock) {
      long size = fresh.documents() - freshRemoved.cardinality();
      for (Part part : parts) {
        size += part.live();
      }
      return size;
    }
  }

  /** All rows as frozen parts, for writing them to a file. */
  List<IndexSegment> frozen() {
    synchronized (lock) {
      freeze();
      return parts.stream().map(Part::rows).toList();
    }
  }

  /** Takes parts of a file into an empty index, but for the rows that are gone since. */
  void restore(List<IndexSegment> saved, RowFilter standing) {
    List<Part> restored = new ArrayList<>();
    for (IndexSegment part : saved) {
      BitSet removed = new BitSet();
      for (int document = 0; document < part.documents(); document++) {
        if (!standing.accepts(part.rows().rowId(document))) {
          removed.set(document);
        }
      }
      restored.add(new Part(part, removed));
    }
    synchronized (lock) {
      parts = List.copyOf(restored);
    }
  }

  /** Gives the {@link WordDigest} of each row. */
  public void digests(WordDigest.Consumer rows) {
    frozen().forEach(part -> WordDigest.forEach(part, rows));
  }

  /** Bytes of the heap. */
  public long memoryBytes() {
    synchronized (lock) {
      long bytes = fresh.memoryBytes();
      for (Part part : parts) {
        bytes += part.rows.memoryBytes();
      }
      return bytes;
    }
  }
}
