package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.measure.Ndcg;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The Cranfield collection (Cleverdon, 1967) in its original files: abstracts, questions, and
 * judgments of their relevance.
 *
 * @param documents each a title, an abstract, and the authors with the source
 * @param gains for each question, the gain of each relevant document by its number from 0
 */
record Cranfield(
    List<List<String>> documents, List<String> questions, List<Map<Integer, Integer>> gains) {
  /** A judgment runs from 1, a complete answer, to this. Other values mean no relevance. */
  private static final int LEAST_RELEVANT = 4;

  private static final Pattern SECTION = Pattern.compile("\\.([ITABW])(\\s+\\d+)?");
  private static final Pattern JUDGMENT =
      Pattern.compile("(\\d{1,9})\\s+(\\d{1,9})\\s+(-?\\d{1,9})");

  /** Reads {@code cran.all.1400}, {@code cran.qry} and {@code cranqrel}. */
  static Cranfield read(Path folder) throws IOException {
    List<List<String>> documents =
        records(folder.resolve("cran.all.1400")).stream()
            .map(each ->
                List.of(text(each, "T"), text(each, "W"), text(each, "A") + text(each, "B")))
            .toList();
    // The judgments number the questions by their order, not by their ids.
    List<String> questions =
        records(folder.resolve("cran.qry")).stream().map(each -> text(each, "W")).toList();
    List<Map<Integer, Integer>> gains = new ArrayList<>();
    questions.forEach(_ -> gains.add(new HashMap<>()));
    for (String line : lines(folder.resolve("cranqrel"))) {
      Matcher judgment = JUDGMENT.matcher(line);
      int question = judgment.matches() ? Integer.parseInt(judgment.group(1)) - 1 : -1;
      if (question < 0 || question >= questions.size()) {
        throw new IOException("cranqrel has a line that judges none of the questions: " + line);
      }
      int grade = Integer.parseInt(judgment.group(3));
      if (grade >= 1 && grade <= LEAST_RELEVANT) {
        gains
            .get(question)
            .put(Integer.parseInt(judgment.group(2)) - 1, LEAST_RELEVANT + 1 - grade);
      }
    }
    return new Cranfield(documents, questions, gains);
  }

  private static List<String> lines(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
        .replace("\uFEFF", "")
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** The texts of each record, by the letters of their sections. */
  private static List<Map<String, String>> records(Path file) throws IOException {
    List<Map<String, String>> records = new ArrayList<>();
    String section = "";
    for (String line : lines(file)) {
      Matcher start = SECTION.matcher(line);
      if (start.matches()) {
        section = start.group(1);
        if (section.equals("I")) {
          records.add(new HashMap<>());
        }
      } else if (records.isEmpty()) {
        throw new IOException(file + " does not start with a line \".I 1\"");
      } else {
        records.getLast().merge(section, line + " ", String::concat);
      }
    }
    return records;
  }

  private static String text(Map<String, String> sections, String letter) {
    return sections.getOrDefault(letter, "");
  }

  /** The mean nDCG@10 of one ranking for each question, over those with a relevant document. */
  double ndcg(List<List<Integer>> rankings) {
    return IntStream.range(0, questions.size())
        .filter(question -> !gains.get(question).isEmpty())
        .mapToDouble(question -> ndcg(rankings.get(question), gains.get(question)))
        .average()
        .orElse(0);
  }

  private static double ndcg(List<Integer> ranking, Map<Integer, Integer> gains) {
    return Ndcg.of(
        ranking.stream().map(document -> gains.getOrDefault(document, 0)).toList(), gains.values());
  }
}
