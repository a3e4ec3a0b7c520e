package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.search.HeadlineText.Span;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the excerpts of {@code ts_headline} by PostgreSQL's rules. They grow from covers, the
 * shortest spans that match the query. Without a cover, the excerpt is the start of the document.
 */
record Excerpts(HeadlineText text, int minWords, int maxWords, Runnable checkCancelled) {
  /** A cover may be this many times longer than an excerpt. */
  private static final long COVER_FACTOR = 5;

  private static final int MIN_COVER_LIMIT = 50;

  /** The one excerpt: preferably with a whole cover, then with the most wanted words. */
  Span best() {
    List<Span> covers = covers(1);
    if (covers.size() < 2) {
      return covers.isEmpty() ? start() : fitted(covers.getFirst());
    }
    return covers.stream()
        .max(
            Comparator.comparing((Span cover) -> cover.length() <= maxWords)
                .thenComparing(cover -> text.wantedIn(fitted(cover)))
                .thenComparing(cover -> text.isGoodEnd(fitted(cover).last()))
                .thenComparing(cover -> -cover.first()))
        .map(this::fitted)
        .orElseThrow();
  }

  /** Up to a number of excerpts with the wanted words in their middle, in the document's order. */
  List<Span> fragments(int count) {
    List<Span> candidates =
        covers(count).stream()
            .flatMap(this::pieces)
            .sorted(Comparator.comparing(text::wantedIn).reversed().thenComparing(Span::length))
            .toList();
    BitSet taken = new BitSet();
    List<Span> chosen = new ArrayList<>();
    for (Span piece : candidates) {
      if (chosen.size() < count && taken.get(piece.first(), piece.last() + 1).isEmpty()) {
        chosen.add(centered(piece, taken));
        taken.set(chosen.getLast().first(), chosen.getLast().last() + 1);
      }
    }
    chosen.sort(Comparator.comparing(Span::first));
    return chosen.isEmpty() ? List.of(start()) : chosen;
  }

  private List<Span> covers(int excerpts) {
    long limit = Math.max(MIN_COVER_LIMIT, COVER_FACTOR * maxWords) * excerpts;
    List<Span> covers = new ArrayList<>();
    for (int first = 0; first < text.size(); first++) {
      if (text.coverFrom(first, limit) instanceof Span cover) {
        covers.add(cover);
      }
      checkCancelled.run();
    }
    return covers;
  }

  private Span start() {
    return new Span(-1, Math.min(text.size(), minWords - 1));
  }

  /** Cuts a long cover. A short one grows to the right, and at the document's end to the left. */
  private Span fitted(Span cover) {
    int first = cover.first();
    int last = Math.min(cover.last(), first + maxWords - 1);
    if (cover.length() >= maxWords) {
      while (last - first >= minWords && !text.isGoodEnd(last)) {
        last--;
      }
      return new Span(first, last);
    }
    while (last < text.size() && !isEnough(last - first + 1, last)) {
      last++;
    }
    while (last == text.size() && first >= 0 && !isEnough(last - first, first)) {
      first--;
    }
    return new Span(first, last);
  }

  private boolean isEnough(int length, int end) {
    return length >= maxWords || (length >= minWords && text.isGoodEnd(end));
  }

  /** Divides a cover into spans that are short enough, and begin and end with wanted words. */
  private Stream<Span> pieces(Span cover) {
    List<Span> pieces = new ArrayList<>();
    for (int at = cover.first(); at <= cover.last(); at++) {
      if (text.isWanted(at)) {
        boolean fits = !pieces.isEmpty() && at - pieces.getLast().first() < maxWords;
        pieces.add(new Span(fits ? pieces.removeLast().first() : at, at));
      }
    }
    return pieces.stream();
  }

  private Span centered(Span piece, BitSet taken) {
    int first =
        Math.max(
            taken.previousSetBit(piece.first()) + 1,
            piece.first() - (maxWords - piece.length()) / 2);
    while (!text.isGoodEnd(first)) {
      first++;
    }
    int next = taken.nextSetBit(piece.last());
    int last = Math.min(next < 0 ? text.size() : next, first + maxWords) - 1;
    while (!text.isGoodEnd(last)) {
      last--;
    }
    return new Span(first, last);
  }
}
