package io.phenixdb.storage.index.text;

import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.ByteRunAutomaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;
import org.apache.lucene.util.automaton.Operations;

/**
 * The words that count for a {@link TextQuery.Variants}, as an automaton over their bytes in UTF-8
 * (Schulz and Mihov, 2002, by Lucene). Immutable.
 */
public final class Spellings {
  /**
   * What {@link #hopelessLength} says of a word whose beginnings may all lead to one that counts.
   */
  public static final int HOPEFUL = Integer.MAX_VALUE;

  private final ByteRunAutomaton automaton;

  private final TextQuery.Variants variants;

  /** The automaton of some variants. */
  public Spellings(TextQuery.Variants variants) {
    this.variants = variants;
    List<Automaton> words =
        variants.words().stream()
            .map(word ->
                variants.edits() == 0
                    ? Automata.makeString(word)
                    : misspelt(word, variants.edits()))
            .toList();
    // The words and their lengths are bounded where queries are read.
    automaton =
        new ByteRunAutomaton(Operations.determinize(Operations.union(words), Integer.MAX_VALUE));
  }

  /** The stems and the unstemmed words within an edit distance. */
  private static Automaton misspelt(String word, int edits) {
    return Operations.concatenate(
        List.of(
            new LevenshteinAutomata(word, true).toAutomaton(edits),
            Operations.optional(Automata.makeChar(MarkedTerms.MARK))));
  }

  /** The lexemes of {@code to_tsvector} are no spellings. */
  private static boolean isLexeme(byte[] word, int length) {
    return length > 0 && word[0] == MarkedTerms.MARK;
  }

  /** What it was made of. */
  public TextQuery.Variants variants() {
    return variants;
  }

  /** Whether a word counts. */
  public boolean has(String word) {
    byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
    return has(bytes, bytes.length);
  }

  /** The same of the first bytes of an array. */
  public boolean has(byte[] word, int length) {
    return !isLexeme(word, length) && automaton.run(word, 0, length);
  }

  /**
   * The length of a word's shortest beginning that no word has that counts, or {@link #HOPEFUL}.
   */
  public int hopelessLength(byte[] word, int length) {
    if (isLexeme(word, length)) {
      return 1;
    }
    int state = 0;
    for (int i = 0; i < length; i++) {
      state = automaton.step(state, word[i] & 0xFF);
      if (state < 0) {
        return i + 1;
      }
    }
    return HOPEFUL;
  }
}
