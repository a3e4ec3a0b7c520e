package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Rows with their words that do not change any more. Thread-safe. */
final class IndexSegment implements PartView {
  /** The blocks of shorter lists are made for each search. */
  private static final int LEAST_WITH_KEPT_BLOCKS = 128;

  /** Words with a hopeless beginning after which a search for the last of them pays. */
  private static final int WORDS_BEFORE_A_JUMP = 2 * PartWriter.BLOCK;

  private static final int RECENT_LOOKUPS = 32;

  private final Words words;

  /** For each block of words, the {@link #prefix} of its first one. */
  private final long[] prefixes;

  private final MemorySegment documents;
  private final MemorySegment positions;
  private final RowRuns rows;
  private final RowRuns.Lookup lookup;
  private final List<RowRuns.Ascending> ascending;
  private final byte[] lengths;
  private final long texts;
  private final long length;

  /** Of the long lists that were searched, by where they begin. */
  private final Map<Long, PostingBlocks> keptBlocks = new ConcurrentHashMap<>();

  /**
   * The latest lookups by hash code: a query looks its words up to weigh them, and again to search.
   * Races are harmless, because the entries are immutable.
   */
  private final @Nullable Lookup[] recent = new Lookup[RECENT_LOOKUPS];

  private record Lookup(String word, @Nullable Term term) {}

  /**
   * The dictionary, as {@link PartWriter} writes it.
   *
   * @param blocks where in {@code bytes} each block of words starts
   * @param documents where its lists of documents start
   * @param positions where its lists of positions start
   */
  record Words(byte[] bytes, int count, int[] blocks, long[] documents, long[] positions) {
    long memoryBytes() {
      return bytes.length + 20L * blocks.length;
    }
  }

  IndexSegment(
      Words words,
      MemorySegment documents,
      MemorySegment positions,
      RowRuns rows,
      byte[] lengths,
      long texts,
      long length) {
    this.words = words;
    this.documents = documents;
    this.positions = positions;
    this.rows = rows;
    this.lookup = new RowRuns.Lookup(rows);
    this.ascending = rows.ascending();
    this.lengths = lengths;
    this.texts = texts;
    this.length = length;
    this.prefixes = new long[words.blocks().length];
    for (int block = 0; block < prefixes.length; block++) {
      TermCursor first = firstWord(block);
      prefixes[block] = prefix(first.word(), first.wordLength());
    }
  }

  /** The first eight bytes of a word, as a number that sorts like them. */
  private static long prefix(byte[] word, int length) {
    long prefix = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      prefix = prefix << Byte.SIZE | (i < length ? word[i] & 0xFF : 0);
    }
    return prefix ^ Long.MIN_VALUE;
  }

  @Override
  public int documents() {
    return lengths.length;
  }

  /** Rows with a text. */
  long texts() {
    return texts;
  }

  /** Words of all texts. */
  long length() {
    return length;
  }

  Words words() {
    return words;
  }

  @Override
  public RowRuns rows() {
    return rows;
  }

  /** Postings of all words, one after the other. */
  MemorySegment documentBytes() {
    return documents;
  }

  MemorySegment positionBytes() {
    return positions;
  }

  /** The document of a row, or -1. */
  int document(long rowId) {
    return lookup.document(rowId);
  }

  long leastRowId() {
    return lookup.least();
  }

  long greatestRowId() {
    return lookup.greatest();
  }

  @Override
  public byte[] lengths() {
    return lengths;
  }

  /** All words in their order. */
  TermCursor cursor() {
    return new TermCursor(this, 0);
  }

  /** Before the first word that is not smaller, or a few words earlier. */
  private TermCursor near(byte[] word) {
    long wanted = prefix(word, word.length);
    return new TermCursor(
        this,
        lastBlock(block ->
            prefixes[block] == wanted
                ? firstWord(block).compareTo(word) <= 0
                : prefixes[block] < wanted));
  }

  private TermCursor firstWord(int block) {
    TermCursor cursor = new TermCursor(this, block);
    cursor.next();
    return cursor;
  }

  /** The last block of words whose first word is early enough, or the first one. */
  private int lastBlock(IntPredicate early) {
    int from = 0;
    int to = words.blocks().length;
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (early.test(middle)) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return Math.max(0, from - 1);
  }

  @Override
  public @Nullable WordPostings find(String word, boolean withPositions) {
    return at(word) instanceof Term term ? term.postings(withPositions) : null;
  }

  /** The entry of a word, or null. */
  @Nullable Term at(String word) {
    int place = word.hashCode() & recent.length - 1;
    Lookup known = recent[place];
    if (known == null || !known.word.equals(word)) {
      byte[] wanted = word.getBytes(StandardCharsets.UTF_8);
      known = new Lookup(word, near(wanted).find(wanted));
      recent[place] = known;
    }
    return known.term;
  }

  /** How many documents have a word. */
  int count(String word) {
    return at(word) instanceof Term term ? term.count() : 0;
  }

  @Override
  public List<WordPostings> startingWith(String start, boolean unstemmed, boolean withPositions) {
    byte[] wanted = start.getBytes(StandardCharsets.UTF_8);
    List<WordPostings> found = new ArrayList<>();
    TermCursor cursor = near(wanted);
    while (cursor.next()) {
      if (cursor.startsWith(wanted)) {
        if (unstemmed || cursor.word()[cursor.wordLength() - 1] != MarkedTerms.MARK) {
          found.add(cursor.term().postings(withPositions));
        }
      } else if (cursor.compareTo(wanted) > 0) {
        break;
      }
    }
    return found;
  }

  @Override
  public List<WordPostings> spelt(Spellings spellings) {
    List<WordPostings> found = new ArrayList<>();
    forEach(spellings, word -> found.add(word.postings(false)));
    return found;
  }

  /** The sum over the words that count of how many documents have each. */
  long count(Spellings spellings) {
    long[] count = {0};
    forEach(spellings, word -> count[0] += word.count());
    return count[0];
  }

  /** Passes over the words with a hopeless beginning, and over whole blocks of them. */
  private void forEach(Spellings spellings, Consumer<Term> found) {
    int hopeless = Spellings.HOPEFUL;
    int passed = 0;
    TermCursor cursor = cursor();
    while (cursor.next()) {
      if (cursor.sharedLength() < hopeless) {
        passed = 0;
        hopeless = spellings.hopelessLength(cursor.word(), cursor.wordLength());
        if (hopeless == Spellings.HOPEFUL && spellings.has(cursor.word(), cursor.wordLength())) {
          found.accept(cursor.term());
        }
      } else if (++passed == WORDS_BEFORE_A_JUMP) {
        byte[] start = Arrays.copyOf(cursor.word(), hopeless);
        int block =
            lastBlock(each ->
                firstWord(each) instanceof TermCursor first
                    && (first.compareTo(start) <= 0 || first.startsWith(start)));
        cursor = new TermCursor(this, block);
        cursor.next(); // so many words have that beginning that the block's first one has it, too
      }
    }
  }

  /** The documents with a word, for a search that skips. */
  BlockCursor blocks(Term term, WordScore score) {
    Function<Long, PostingBlocks> read = _ -> new PostingBlocks(term.postings(false), lengths);
    PostingBlocks blocks =
        term.count() < LEAST_WITH_KEPT_BLOCKS
            ? read.apply(term.documentsAt())
            : keptBlocks.computeIfAbsent(term.documentsAt(), read);
    return new BlockCursor(documents.asSlice(term.documentsAt()), blocks, lengths, score);
  }

  /** Adds the documents with a word, for a search by row ids. */
  void addLists(String word, QueryWeights weights, List<ScoredList> lists) {
    if (at(word) instanceof Term term) {
      WordScore score = new WordScore(weights.bm25(), weights.of(word), term.count());
      if (term.count() < LEAST_WITH_KEPT_BLOCKS) {
        lists.add(scored(term, score));
      } else {
        ascending.forEach(range -> lists.add(new TermList(term, score, range)));
      }
    }
  }

  /** Making the skip data of a short list would cost as much as scoring it. */
  private ScoredRows scored(Term term, WordScore score) {
    int[] found = new int[term.count()];
    int[] frequencies = new int[found.length];
    term.read(found, frequencies);
    long[] rowIds = new long[found.length];
    double[] scores = new double[found.length];
    for (int i = 0; i < found.length; i++) {
      rowIds[i] = rows.rowId(found[i]);
      scores[i] = score.of(frequencies[i], lengths[found[i]] & 0xFF);
    }
    return new ScoredRows(new TextMatches(rowIds, scores, found.length));
  }

  /** Bytes of the heap. */
  long memoryBytes() {
    return words.memoryBytes()
        + lengths.length
        + rows.memoryBytes()
        + (long) Long.BYTES * prefixes.length
        + keptBlocks.values().stream().mapToLong(PostingBlocks::memoryBytes).sum()
        + GraphMemory.heapBytes(documents)
        + GraphMemory.heapBytes(positions);
  }

  /** Bytes of everything, on the heap or in files. */
  long sizeBytes() {
    return words.memoryBytes()
        + lengths.length
        + rows.memoryBytes()
        + documents.byteSize()
        + positions.byteSize();
  }
}
