package io.phenixdb.benchmarks.recall;

import io.phenixdb.benchmarks.measure.Ndcg;
import io.phenixdb.benchmarks.recall.JudgedNotes.Question;
import io.phenixdb.benchmarks.recall.MemoryClient.Search;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Prints the evidence among ten notes and the nDCG@10 of each search, without and with feedback.
 * The even questions get feedback while the odd ones are asked, and then the reverse, so every
 * question is asked once as an unseen one. Confined to one run.
 */
final class QualityReport {
  private static final double WRONG_SHARE = 0.2;

  private final JudgedNotes data;
  private final MemoryClient client;
  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<String, Map<Search, Means>> lines = new LinkedHashMap<>();

  private static final class Means {
    int questions;
    double evidence;
    double ndcg;
  }

  private QualityReport(JudgedNotes data, MemoryClient client) {
    this.data = data;
    this.client = client;
  }

  static void print(JudgedNotes data, PrintWriter out) throws SQLException {
    try (MemoryClient client = new MemoryClient("mem:recall")) {
      QualityReport report = new QualityReport(data, client);
      report.measure();
      out.printf(
          Locale.ROOT,
          "%,d notes; evidence among ten in percent, and nDCG@10%n%-38s %9s %14s %14s%n",
          data.notes().size(),
          "",
          "questions",
          "HYBRID_RANK",
          "recall");
      report.lines.forEach((title, searches) -> {
        out.printf(Locale.ROOT, "%-38s %9d", title, searches.values().iterator().next().questions);
        for (Means sums : searches.values()) {
          out.printf(
              Locale.ROOT,
              " %7.1f %6.3f",
              100 * sums.evidence / sums.questions,
              sums.ndcg / sums.questions);
        }
        out.println();
      });
    }
  }

  private void measure() throws SQLException {
    client.run("CALL create_memory('note', ?)", data.notes().getFirst().embedding().length);
    for (JudgedNotes.Note note : data.notes()) {
      client.remember(note);
    }
    client.run("ANALYZE");
    ask("without feedback", data.questions());
    ask("rewordings without feedback", data.rewordings());
    for (int half = 0; half < 2; half++) {
      teach(half(half), 0);
      ask("unseen, after feedback", half(1 - half));
      ask("rewordings after feedback", half == 0 ? data.rewordings() : List.of());
      teach(half(half), WRONG_SHARE);
      ask("unseen, a fifth of the feedback wrong", half(1 - half));
    }
  }

  private List<Question> half(int remainder) {
    return IntStream.range(0, data.questions().size())
        .filter(i -> i % 2 == remainder)
        .mapToObj(data.questions()::get)
        .toList();
  }

  /** Replaces all feedback. Wrong feedback names a note that was found but is no evidence. */
  private void teach(List<Question> questions, double wrongShare) throws SQLException {
    client.run("DELETE FROM note_feedback");
    List<Map.Entry<Long, Question>> feedback = new ArrayList<>();
    for (Question question : questions) {
      for (long note : question.gains().keySet()) {
        List<Long> wrong =
            random.nextDouble() >= wrongShare
                ? List.of()
                : client.search(Search.HYBRID_RANK, question).stream()
                    .filter(id -> !question.gains().containsKey(id))
                    .toList();
        feedback.add(
            Map.entry(wrong.isEmpty() ? note : wrong.get(random.nextInt(wrong.size())), question));
      }
    }
    for (Map.Entry<Long, Question> each : feedback) {
      client.reinforce(each.getKey(), each.getValue());
    }
  }

  private void ask(String title, List<Question> questions) throws SQLException {
    for (Question question : questions) {
      for (Search search : Search.values()) {
        Map<Long, Integer> gains = question.gains();
        List<Integer> found =
            client.search(search, question).stream().map(id -> gains.getOrDefault(id, 0)).toList();
        Means sums =
            lines
                .computeIfAbsent(title, _ -> new EnumMap<>(Search.class))
                .computeIfAbsent(search, _ -> new Means());
        sums.questions++;
        sums.evidence += (double) found.stream().filter(gain -> gain > 0).count() / gains.size();
        sums.ndcg += Ndcg.of(found, gains.values());
      }
    }
  }
}
