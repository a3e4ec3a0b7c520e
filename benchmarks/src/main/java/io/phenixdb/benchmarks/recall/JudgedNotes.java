package io.phenixdb.benchmarks.recall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notes, and questions with the notes that answer them. The ids of the notes count from 1.
 *
 * @param rewordings questions with an even number in other words
 */
record JudgedNotes(List<Note> notes, List<Question> questions, List<Question> rewordings) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A turn of a conversation, or a passage with a title as its subject. */
  record Note(
      String owner,
      String body,
      float[] embedding,
      @Nullable String subject,
      @Nullable String speaker,
      @Nullable String thread,
      @Nullable OffsetDateTime time) {}

  /** A question, with the gain of each note that is evidence for it. */
  record Question(String owner, String text, float[] embedding, Map<Long, Integer> gains) {}

  /**
   * Reads a folder. {@code turns.jsonl} has {@code conversation}, {@code turn}, {@code text} and
   * {@code embedding}, and perhaps {@code title}, {@code speaker}, {@code session} and {@code
   * date}. {@code questions.jsonl} and the optional {@code rewordings.jsonl} have {@code
   * conversation}, {@code question}, {@code embedding}, {@code evidence} and perhaps {@code gains}.
   */
  static JudgedNotes read(Path folder) throws IOException {
    List<Note> notes = new ArrayList<>();
    Map<List<String>, Long> ids = new HashMap<>();
    for (JsonNode turn : lines(folder.resolve("turns.jsonl"))) {
      String owner = turn.get("conversation").asText();
      notes.add(
          new Note(
              owner,
              turn.get("text").asText(),
              embedding(turn),
              turn.path("title").asText(null),
              turn.path("speaker").asText(null),
              turn.path("session").asText(null),
              turn.has("date")
                  ? LocalDateTime.parse(turn.get("date").asText()).atOffset(ZoneOffset.UTC)
                  : null));
      ids.put(List.of(owner, turn.get("turn").asText()), (long) notes.size());
    }
    Path rewordings = folder.resolve("rewordings.jsonl");
    return new JudgedNotes(
        notes,
        questions(folder.resolve("questions.jsonl"), ids),
        Files.exists(rewordings) ? questions(rewordings, ids) : List.of());
  }

  private static List<Question> questions(Path file, Map<List<String>, Long> ids)
      throws IOException {
    List<Question> questions = new ArrayList<>();
    for (JsonNode line : lines(file)) {
      String owner = line.get("conversation").asText();
      Map<Long, Integer> gains = new LinkedHashMap<>();
      for (int i = 0; i < line.path("evidence").size(); i++) {
        if (ids.get(List.of(owner, line.get("evidence").get(i).asText())) instanceof Long id) {
          gains.put(id, line.path("gains").path(i).asInt(1));
        }
      }
      if (!gains.isEmpty()) {
        questions.add(new Question(owner, line.get("question").asText(), embedding(line), gains));
      }
    }
    return questions;
  }

  private static float[] embedding(JsonNode line) {
    return JSON.convertValue(line.get("embedding"), float[].class);
  }

  private static List<JsonNode> lines(Path file) throws IOException {
    return JSON.readerFor(JsonNode.class).<JsonNode>readValues(file.toFile()).readAll();
  }
}
