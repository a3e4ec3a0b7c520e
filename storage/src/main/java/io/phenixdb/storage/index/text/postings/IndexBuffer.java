package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.Bm25;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import io.phenixdb.storage.index.text.postings.WordPostings.Bytes;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows that came last. All methods are called under the index's lock. Views are unaffected by
 * later rows, so they are read without it.
 */
final class IndexBuffer implements PartView {
  /** Rows after which it is frozen. */
  private static final int MOST_DOCUMENTS = 1 << 15;

  private static final int MOST_WORDS = 1 << 17;

  /** Freezing copies the words several times. */
  private static final long MOST_BYTES = Math.min(64L << 20, HeapLimit.bytes() / 64);

  /** What a word takes beside its text and postings: its place in the map, and arrays. */
  private static final int WORD_BYTES = 200;

  private final Map<String, Postings> words = new HashMap<>();
  private final RowRuns.Builder rows = new RowRuns.Builder();
  private byte[] lengths = new byte[16];
  private int size;
  private long texts;
  private long length;
  private long bytes;

  /** Words of the row that is being added. */
  private final List<Postings> touched = new ArrayList<>();

  /** The growing {@link WordPostings} of a word. */
  static final class Postings {
    final ByteList documents = new ByteList(6);
    final ByteList positions = new ByteList(8);
    int count;
    int last = -1;

    /** In the row that is being added. */
    int frequency;

    int lastPosition;

    void add(int position) {
      positions.addNumber(position - (frequency == 0 ? 0 : lastPosition));
      lastPosition = position;
      frequency++;
    }

    void end(int document) {
      int distance = document - last;
      if (frequency == 1) {
        documents.addNumber(distance << 1 | 1);
      } else {
        documents.addNumber(distance << 1);
        documents.addNumber(frequency);
      }
      last = document;
      frequency = 0;
      count++;
    }

    WordPostings view() {
      return new WordPostings(
          count,
          new Bytes(documents.array(), 0, documents.size()),
          new Bytes(positions.array(), 0, positions.size()));
    }
  }

  void add(RowWords row) {
    for (int i = 0; i < row.count(); i++) {
      Postings postings = words.computeIfAbsent(row.word(i), word -> new Postings());
      if (postings.frequency == 0) {
        touched.add(postings);
        bytes += postings.count == 0 ? row.word(i).length() : 0;
      }
      postings.add(row.position(i));
    }
    for (Postings postings : touched) {
      postings.end(size);
    }
    touched.clear();
    bytes += 4L * row.count();
    if (size == lengths.length) {
      lengths = Arrays.copyOf(lengths, 2 * size);
    }
    lengths[size++] = (byte) (row.isText() ? Bm25.lengthCode(row.length()) : NO_TEXT);
    texts += row.isText() ? 1 : 0;
    length += row.length();
    rows.add(row.rowId());
  }

  boolean isFull() {
    return size >= MOST_DOCUMENTS || words.size() >= MOST_WORDS || bytes >= MOST_BYTES;
  }

  @Override
  public int documents() {
    return size;
  }

  /** Rows with a text. */
  long texts() {
    return texts;
  }

  /** Words of all texts. */
  long length() {
    return length;
  }

  @Override
  public RowRuns rows() {
    return rows.runs();
  }

  @Override
  public byte[] lengths() {
    return lengths;
  }

  @Override
  public @Nullable WordPostings find(String word, boolean withPositions) {
    Postings postings = words.get(word);
    return postings == null ? null : postings.view();
  }

  @Override
  public List<WordPostings> startingWith(String start, boolean unstemmed, boolean withPositions) {
    return matching(
        word -> word.startsWith(start) && (unstemmed || !MarkedTerms.isUnstemmed(word)));
  }

  @Override
  public List<WordPostings> spelt(Spellings spellings) {
    return matching(spellings::has);
  }

  private List<WordPostings> matching(Predicate<String> wanted) {
    List<WordPostings> found = new ArrayList<>();
    words.forEach((word, postings) -> {
      if (wanted.test(word)) {
        found.add(postings.view());
      }
    });
    return found;
  }

  long memoryBytes() {
    return bytes + (long) WORD_BYTES * words.size() + lengths.length + rows.runs().memoryBytes();
  }

  /** The same rows as a part that does not change. */
  IndexSegment freeze(GraphMemory memory) {
    record Entry(byte[] word, Postings postings) {}

    List<Entry> entries = new ArrayList<>(words.size());
    long documentBytes = 0;
    long positionBytes = 0;
    for (Map.Entry<String, Postings> each : words.entrySet()) {
      Postings postings = each.getValue();
      entries.add(new Entry(each.getKey().getBytes(StandardCharsets.UTF_8), postings));
      documentBytes += postings.documents.size();
      positionBytes += postings.positions.size();
    }
    entries.sort((a, b) -> Arrays.compareUnsigned(a.word, b.word));
    PartWriter writer = new PartWriter(memory, documentBytes, positionBytes);
    for (Entry entry : entries) {
      WordPostings postings = entry.postings.view();
      writer.add(entry.word, entry.word.length, postings);
    }
    return writer.finish(rows.runs(), Arrays.copyOf(lengths, size), texts, length);
  }
}
