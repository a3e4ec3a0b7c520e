package io.phenixdb.benchmarks.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How much of the evidence for questions is among the first turns of a conversation that a search
 * finds, in percent: the mean over the questions.
 *
 * @param at5 of the evidence among the first five
 * @param millis median CPU time of a question
 */
record EvidenceRecall(
    EvidenceSearch search, int questions, double at5, double at10, double at20, double millis) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Searches conversations in a folder in each way: {@code turns.jsonl}, in the order in which they
   * were said, with {@code conversation}, {@code turn}, {@code session}, {@code date}, {@code
   * speaker}, {@code text} and {@code embedding}; {@code questions.jsonl} with {@code
   * conversation}, {@code question}, {@code embedding} and {@code evidence}, which are turns.
   * Without embeddings they are searched by words alone.
   */
  static List<EvidenceRecall> of(Path folder) throws IOException, SQLException {
    List<JsonNode> turns = read(folder.resolve("turns.jsonl"));
    List<JsonNode> questions = read(folder.resolve("questions.jsonl"));
    questions.removeIf(question -> question.path("evidence").isEmpty());
    if (turns.isEmpty() || questions.isEmpty()) {
      throw new IOException(folder + " has no turns, or no questions with evidence");
    }
    int dimension = turns.getFirst().path("embedding").size();
    List<EvidenceRecall> recalls = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:evidence")) {
      load(connection, turns, dimension);
      for (EvidenceSearch search : EvidenceSearch.values()) {
        if (dimension > 0 || search == EvidenceSearch.WORDS) {
          recalls.add(of(connection, search, questions));
        }
      }
    }
    return recalls;
  }

  private static List<JsonNode> read(Path file) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (!line.isBlank()) {
        lines.add(JSON.readTree(line));
      }
    }
    return lines;
  }

  private static void load(Connection connection, List<JsonNode> turns, int dimension)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE said (id INT PRIMARY KEY, conversation VARCHAR, turn VARCHAR, session INT,
            day DATE, text VARCHAR, embedding VECTOR(%s))\
          """
              .formatted(Math.max(1, dimension)));
      statement.execute("CREATE FULLTEXT INDEX ON said (text)");
    }
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO said VALUES (?, ?, ?, ?, ?, ?, ?)")) {
      for (int id = 0; id < turns.size(); id++) {
        JsonNode turn = turns.get(id);
        insert.setInt(1, id);
        insert.setString(2, turn.get("conversation").asText());
        insert.setString(3, turn.get("turn").asText());
        insert.setInt(4, turn.path("session").asInt());
        insert.setObject(
            5,
            turn.has("date") ? LocalDateTime.parse(turn.get("date").asText()).toLocalDate() : null);
        insert.setString(6, turn.get("speaker").asText() + ": " + turn.get("text").asText());
        insert.setString(7, dimension == 0 ? null : turn.get("embedding").toString());
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private static EvidenceRecall of(
      Connection connection, EvidenceSearch search, List<JsonNode> questions) throws SQLException {
    double[] means = new double[3];
    long[] nanos = new long[questions.size()];
    try (PreparedStatement statement = connection.prepareStatement(search.sql())) {
      for (int number = 0; number < nanos.length; number++) {
        Set<String> evidence = new HashSet<>();
        questions.get(number).get("evidence").forEach(turn -> evidence.add(turn.asText()));
        search.bind(statement, questions.get(number));
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        List<String> found = turns(statement);
        nanos[number] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        for (int i = 0; i < means.length; i++) {
          long hits = found.stream().limit(5L << i).filter(evidence::contains).count();
          means[i] += 100.0 * hits / evidence.size() / nanos.length;
        }
      }
    }
    Arrays.sort(nanos);
    return new EvidenceRecall(
        search, nanos.length, means[0], means[1], means[2], nanos[nanos.length / 2] / 1e6);
  }

  private static List<String> turns(PreparedStatement search) throws SQLException {
    List<String> found = new ArrayList<>();
    try (ResultSet rows = search.executeQuery()) {
      while (rows.next()) {
        found.add(rows.getString(1));
      }
    }
    return found;
  }
}
