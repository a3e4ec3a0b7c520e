package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.postings.WordPostings.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Merges several parts into one: concatenates their documents without the deleted rows, and
 * combines their words by a k-way merge. Confined to one thread.
 */
final class PartMerger {
  /** Bytes by which the first document of a word may grow when it gets another number. */
  private static final int GROWTH_BYTES = 4;

  private final List<Source> sources = new ArrayList<>();
  private final RowRuns.Builder rows = new RowRuns.Builder();
  private final PartWriter writer;
  private byte[] lengths;
  private int size;
  private long texts;
  private long length;

  private final ByteList documents = new ByteList(1 << 10);
  private final ByteList positions = new ByteList(1 << 10);
  private int last;
  private int count;

  /**
   * A part that is merged.
   *
   * @param removed rows that are gone
   */
  record Input(IndexSegment part, BitSet removed) {}

  /**
   * A part and where it is being read.
   *
   * @param numbers of its documents in the new part, -1 for those that are gone
   */
  private record Source(TermCursor words, int[] numbers) {}

  private PartMerger(List<Input> inputs, GraphMemory memory) {
    long documentBytes = 0;
    long positionBytes = 0;
    int all = 0;
    for (Input input : inputs) {
      IndexSegment part = input.part();
      documentBytes += part.documentBytes().byteSize() + (long) GROWTH_BYTES * part.words().count();
      positionBytes += part.positionBytes().byteSize();
      all += part.documents();
    }
    writer = new PartWriter(memory, documentBytes, positionBytes);
    lengths = new byte[all];
    inputs.forEach(this::take);
    lengths = Arrays.copyOf(lengths, size);
  }

  /** The merged part. */
  static IndexSegment merge(List<Input> inputs, GraphMemory memory) {
    return new PartMerger(inputs, memory).run();
  }

  private void take(Input input) {
    IndexSegment part = input.part();
    int[] numbers = new int[part.documents()];
    for (int document = 0; document < numbers.length; document++) {
      if (input.removed().get(document)) {
        numbers[document] = -1;
        continue;
      }
      rows.add(part.rows().rowId(document));
      texts += part.lengths()[document] == (byte) PartView.NO_TEXT ? 0 : 1;
      lengths[size] = part.lengths()[document];
      numbers[document] = size++;
    }
    TermCursor words = part.cursor();
    if (words.next()) {
      sources.add(new Source(words, numbers));
    }
  }

  private IndexSegment run() {
    List<Source> same = new ArrayList<>();
    while (!sources.isEmpty()) {
      same.clear();
      for (Source source : sources) {
        int order = same.isEmpty() ? 0 : source.words.compareTo(same.getFirst().words);
        if (order < 0) {
          same.clear();
        }
        if (order <= 0) {
          same.add(source);
        }
      }
      write(same);
      for (Source source : same) {
        if (!source.words.next()) {
          sources.remove(source);
        }
      }
    }
    return writer.finish(rows.runs(), lengths, texts, length);
  }

  private void write(List<Source> same) {
    documents.clear();
    positions.clear();
    last = -1;
    count = 0;
    for (Source source : same) {
      append(source);
    }
    if (count > 0) {
      TermCursor word = same.getFirst().words;
      writer.add(
          word.word(),
          word.wordLength(),
          new WordPostings(
              count,
              new Bytes(documents.array(), 0, documents.size()),
              new Bytes(positions.array(), 0, positions.size())));
    }
  }

  private void append(Source source) {
    PostingCursor cursor = new PostingCursor(source.words.term().postings(true));
    for (int at = cursor.next(); at != PostingCursor.END; at = cursor.next()) {
      int document = source.numbers[at];
      if (document < 0) {
        continue;
      }
      int frequency = cursor.frequency();
      documents.addNumber(document - last << 1 | (frequency == 1 ? 1 : 0));
      if (frequency > 1) {
        documents.addNumber(frequency);
      }
      int[] places = cursor.positions();
      for (int i = 0; i < frequency; i++) {
        positions.addNumber(places[i] - (i == 0 ? 0 : places[i - 1]));
      }
      last = document;
      length += frequency;
      count++;
    }
  }
}
