package io.phenixdb.server.demo;

import io.phenixdb.server.demo.PaperData.Paper;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The true answer to the tour's question by words, meaning, citations and time, computed from the
 * bundled files without the database. Immutable.
 */
final class JoinedAnswer {
  private static final int CANDIDATES = 20;
  private static final int RECENT_DAYS = 365;
  private static final double K1 = 1.2;
  private static final double B = 0.75;

  private final Answers answers;
  private final List<Paper> papers;

  JoinedAnswer(Answers answers) {
    this.answers = answers;
    this.papers = answers.data().papers();
  }

  /** The scores of the ten recent papers that have most to do with one, by id, the best first. */
  Map<Integer, Double> best(int start) {
    Map<Integer, Double> meaning = new HashMap<>();
    papers.forEach(paper -> meaning.put(paper.id(), -answers.distance(start, paper.id())));
    Map<Integer, Double> hits = new HashMap<>();
    addPlaces(wordScores(answers.data().paper(start).terms()), hits);
    addPlaces(meaning, hits);
    Map<Integer, Double> scores = new HashMap<>();
    hits.forEach((hit, score) -> {
      for (Paper paper : papers) {
        boolean reached = paper.id() == hit || answers.linked(hit, paper.id());
        if (reached && answers.data().ageDays(paper.id()) < RECENT_DAYS) {
          scores.merge(paper.id(), paper.id() == hit ? score : score / 2, Double::sum);
        }
      }
    });
    return first(scores, 10);
  }

  /** BM25 of the papers with any of some words; a paper has a word once at most. */
  private Map<Integer, Double> wordScores(List<String> words) {
    double average = papers.stream().mapToInt(paper -> paper.terms().size()).average().orElse(1);
    Map<Integer, Double> scores = new HashMap<>();
    for (String word : words) {
      List<Paper> with = papers.stream().filter(paper -> paper.terms().contains(word)).toList();
      double rarity = Math.log(1 + (papers.size() - with.size() + 0.5) / (with.size() + 0.5));
      for (Paper paper : with) {
        double length = 1 - B + B * paper.terms().size() / average;
        scores.merge(paper.id(), rarity * (K1 + 1) / (1 + K1 * length), Double::sum);
      }
    }
    return scores;
  }

  /** Equal scores share a place. */
  private static void addPlaces(Map<Integer, Double> scores, Map<Integer, Double> hits) {
    Map<Integer, Double> first = first(scores, CANDIDATES);
    first.forEach((id, score) -> {
      long place = 1 + first.values().stream().filter(other -> other > score).count();
      hits.merge(id, 1.0 / (5 + place), Double::sum);
    });
  }

  private static Map<Integer, Double> first(Map<Integer, Double> scores, int count) {
    Map<Integer, Double> first = new LinkedHashMap<>();
    scores.entrySet().stream()
        .sorted(
            Map.Entry.<Integer, Double>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()))
        .limit(count)
        .forEach(entry -> first.put(entry.getKey(), entry.getValue()));
    return first;
  }
}
