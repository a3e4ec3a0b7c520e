package io.phenixdb.server.demo;

import io.phenixdb.executor.file.text.CsvDialect;
import io.phenixdb.executor.file.text.CsvReader;
import io.phenixdb.executor.file.text.TextRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The bundled papers and their citations. Immutable.
 *
 * @param papers in order of their ids, which are 1 to their number
 * @param citations in the file's order
 */
record PaperData(List<Paper> papers, List<Citation> citations) {

  /** Shares no factor with the number of papers: ages are spread over ids and topics alike. */
  private static final long STRIDE = 1_009;

  private static final long HALF_DAYS = 30;
  private static final long OLDEST_DAYS = 730;

  /**
   * A paper; its embedding is a unit vector of 64 dimensions, its terms are the numbers of its
   * words, as in {@code w19}.
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Paper(
      int id, String name, String topic, int words, float[] embedding, List<String> terms) {}

  /** The paper {@code citing} cites the paper {@code cited}. */
  record Citation(int citing, int cited) {}

  PaperData {
    papers = List.copyOf(papers);
    citations = List.copyOf(citations);
  }

  /** Reads the bundled files. */
  static PaperData bundled() {
    List<Paper> papers = new ArrayList<>();
    List<List<String>> terms = records("terms.csv", 2);
    for (List<String> fields : records("papers.csv", 5)) {
      papers.add(
          new Paper(
              Integer.parseInt(fields.get(0)),
              fields.get(1),
              fields.get(2),
              Integer.parseInt(fields.get(3)),
              vector(fields.get(4)),
              List.of(terms.get(papers.size()).get(1).split(" ", -1))));
    }
    List<Citation> citations = new ArrayList<>();
    for (List<String> fields : records("cites.csv", 2)) {
      citations.add(new Citation(Integer.parseInt(fields.get(0)), Integer.parseInt(fields.get(1))));
    }
    return new PaperData(papers, citations);
  }

  private static List<List<String>> records(String resource, int width) {
    List<List<String>> out = new ArrayList<>();
    InputStreamReader text = new InputStreamReader(open(resource), StandardCharsets.UTF_8);
    try (CsvReader reader = new CsvReader(text, CsvDialect.STANDARD, true, resource)) {
      reader.skipLines(1);
      while (reader.next()) {
        TextRecord record = reader.record();
        out.add(IntStream.range(0, width).mapToObj(record::text).toList());
      }
    }
    return out;
  }

  private static InputStream open(String resource) {
    return Objects.requireNonNull(PaperData.class.getResourceAsStream(resource), resource);
  }

  /** The text of a bundled file. */
  static String text(String resource) {
    try (InputStream in = open(resource)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static float[] vector(String text) {
    String[] parts = text.substring(1, text.length() - 1).split(",", -1);
    float[] vector = new float[parts.length];
    for (int i = 0; i < parts.length; i++) {
      vector[i] = Float.parseFloat(parts[i]);
    }
    return vector;
  }

  /**
   * How many days ago a paper was added, which Cora does not tell: half of them within the last 29
   * days, a quarter up to a year ago and a quarter up to two years ago.
   */
  long ageDays(int id) {
    int count = papers.size();
    long rank = id * STRIDE % count;
    long half = count / 2;
    if (rank < half) {
      return rank * (HALF_DAYS - 1) / half;
    }
    return HALF_DAYS + 1 + (rank - half) * (OLDEST_DAYS - HALF_DAYS - 1) / (count - half);
  }

  /** A paper by its id. */
  Paper paper(int id) {
    return papers.get(id - 1);
  }
}
