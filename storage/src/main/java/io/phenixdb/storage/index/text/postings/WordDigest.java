package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.TextAnalyzer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A number made of a row's words and where they are, the same from the row's texts and from an
 * index. Stateless.
 */
public final class WordDigest {
  private WordDigest() {}

  /** Takes the digest of a row. */
  @FunctionalInterface
  public interface Consumer {
    void accept(long rowId, long digest);
  }

  private static long digest(int wordHash, int position) {
    long mixed = (wordHash * 0x9E3779B97F4A7C15L + position) * 0xD6E8FEB86659FD93L;
    return mixed ^ mixed >>> 32;
  }

  private static int hash(byte[] word, int length) {
    CRC32C crc = new CRC32C();
    crc.update(word, 0, length);
    return (int) crc.getValue();
  }

  /** The digest of a row's texts. */
  public static long of(TextAnalyzer analyzer, @Nullable String... texts) {
    RowWords words = new RowWords(0, analyzer, texts);
    long sum = 0;
    for (int i = 0; i < words.count(); i++) {
      byte[] word = words.word(i).getBytes(StandardCharsets.UTF_8);
      sum += digest(hash(word, word.length), words.position(i));
    }
    return sum;
  }

  /** Gives the digests of a part's rows. */
  static void forEach(IndexSegment part, Consumer rows) {
    long[] sums = new long[part.documents()];
    TermCursor words = part.cursor();
    while (words.next()) {
      int hash = hash(words.word(), words.wordLength());
      PostingCursor cursor = new PostingCursor(words.term().postings(true));
      for (int at = cursor.next(); at != PostingCursor.END; at = cursor.next()) {
        int frequency = cursor.frequency();
        int[] positions = cursor.positions();
        for (int i = 0; i < frequency; i++) {
          sums[at] += digest(hash, positions[i]);
        }
      }
    }
    for (int document = 0; document < sums.length; document++) {
      rows.accept(part.rows().rowId(document), sums[document]);
    }
  }
}
