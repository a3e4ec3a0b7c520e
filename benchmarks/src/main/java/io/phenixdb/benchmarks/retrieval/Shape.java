package io.phenixdb.benchmarks.retrieval;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntFunction;

/**
 * A statement that asks for the ten best chunks or documents. Its first column is their id.
 *
 * @param sql has {@code :q} for the query vector, {@code :words} for a question and {@code :value}
 *     for the filter's value
 * @param value gives the filter's value for the number of a call. A filter on a column of the
 *     chunks takes the remainder itself, so that no cache of filters sees a value twice.
 */
record Shape(String name, String sql, IntFunction<Object> value, Filter filter, Kind kind) {
  static final int ROWS = 10;

  private static final double THRESHOLD = 0.3;
  private static final String NEAREST = " ORDER BY c.e <=> :q LIMIT 10";
  private static final String JOINED =
      "SELECT c.id, d.title FROM chunk c JOIN doc d ON d.id = c.doc";
  private static final String MATCH = "MATCH (c.body) AGAINST (:words)";
  private static final Filter ANY = (_, _, _) -> true;
  private static final Filter TENANT =
      (_, chunk, call) -> Corpus.document(chunk) % Corpus.TENANTS == call % Corpus.TENANTS;
  private static final Filter LANGUAGE =
      (_, chunk, call) -> Corpus.document(chunk) % Corpus.LANGUAGES == call % Corpus.LANGUAGES;
  private static final Filter TOPIC =
      (corpus, chunk, call) -> corpus.topic(chunk) == call % Corpus.TOPICS;

  /** The first shape of each kind of ranking is its plain search. */
  static final List<Shape> ALL =
      List.of(
          of("plain", "SELECT id FROM chunk c" + NEAREST, Kind.CHUNKS),
          of("joined", JOINED + NEAREST, Kind.CHUNKS),
          of(
              "EXISTS",
              "SELECT id FROM chunk c WHERE EXISTS (SELECT 1 FROM doc d WHERE d.id = c.doc)"
                  + NEAREST,
              Kind.CHUNKS),
          of(
              "parent filter, 1 of 20",
              JOINED + " WHERE d.language = :value" + NEAREST,
              call -> call % Corpus.LANGUAGES,
              LANGUAGE),
          of(
              "parent filter, 1 of 500",
              JOINED + " WHERE d.tenant = :value" + NEAREST,
              call -> call % Corpus.TENANTS,
              TENANT),
          of(
              "parent filter, correlated",
              "SELECT c.id FROM chunk c JOIN topic t ON t.id = c.topic WHERE t.name = :value"
                  + NEAREST,
              call -> "t" + call % Corpus.TOPICS,
              TOPIC),
          of(
              "similarity DESC",
              "SELECT id FROM chunk ORDER BY 1 - (e <=> :q) DESC LIMIT 10",
              Kind.CHUNKS),
          of("second sort key", "SELECT id FROM chunk ORDER BY e <=> :q, id LIMIT 10", Kind.CHUNKS),
          of(
              "tenant, 1 of 500",
              "SELECT id FROM chunk c WHERE tenant = :value % " + Corpus.TENANTS + NEAREST,
              call -> call,
              TENANT),
          of(
              "filter, correlated",
              "SELECT id FROM chunk c WHERE topic = :value % " + Corpus.TOPICS + NEAREST,
              call -> call,
              TOPIC),
          of(
              "threshold",
              "SELECT id FROM chunk c WHERE 1 - (e <=> :q) > :value" + NEAREST,
              _ -> 1 - THRESHOLD,
              (corpus, chunk, call) -> corpus.distances(call)[chunk] < THRESHOLD),
          of(
              "best chunk, GROUP BY",
              "SELECT doc, min(e <=> :q) AS distance FROM chunk GROUP BY doc ORDER BY distance LIMIT 10",
              Kind.DOCUMENTS),
          of(
              "best chunk, DISTINCT ON",
              "SELECT * FROM (SELECT DISTINCT ON (doc) doc, id, e <=> :q AS distance FROM chunk ORDER BY doc, distance) b ORDER BY distance LIMIT 10",
              Kind.DOCUMENTS),
          of(
              "LangChain, JSON 1 of 20",
              "SELECT c.id, c.collection, c.e, c.body, c.metadata, c.e <=> :q AS distance FROM chunk c JOIN collection k ON c.collection = k.id WHERE c.collection = 1 AND jsonb_path_match(c.metadata, CAST('$.language == $value' AS jsonpath), CAST(:value AS jsonb)) ORDER BY distance ASC LIMIT 10",
              call -> "{\"value\": \"l" + call % Corpus.LANGUAGES + "\"}",
              (corpus, chunk, call) ->
                  LANGUAGE.accepts(corpus, chunk, call)
                      && Corpus.document(chunk) / Corpus.LANGUAGES % 2 == 1),
          of(
              "LlamaIndex, JSON 1 of 20",
              "SELECT id, body, metadata, e <=> :q AS distance FROM chunk WHERE metadata->>'language' = :value ORDER BY distance ASC LIMIT 10",
              call -> "l" + call % Corpus.LANGUAGES,
              LANGUAGE),
          of(
              "Spring AI",
              "SELECT *, e <=> :q AS distance FROM chunk WHERE e <=> :q < :value ORDER BY distance LIMIT 10",
              _ -> 1.0,
              ANY),
          of(
              "mem0, JSON 1 of 500",
              "SELECT id, e <=> :q AS distance, metadata FROM chunk WHERE metadata->>'user_id' = :value ORDER BY distance LIMIT 10",
              call -> "u" + call % Corpus.TENANTS,
              TENANT),
          of(
              "text",
              "SELECT id FROM chunk c WHERE %1$s ORDER BY %1$s DESC LIMIT 10".formatted(MATCH),
              Kind.TEXT),
          of(
              "text, joined",
              JOINED + " WHERE %1$s ORDER BY %1$s DESC LIMIT 10".formatted(MATCH),
              Kind.TEXT),
          of(
              "hybrid",
              "SELECT id FROM chunk c ORDER BY HYBRID_RANK(%s, e <=> :q) DESC LIMIT 10"
                  .formatted(MATCH),
              Kind.HYBRID),
          new Shape(
              "hybrid, IN 1 of 20",
              "SELECT id FROM chunk c WHERE doc IN (SELECT id FROM doc WHERE language = :value) ORDER BY HYBRID_RANK(%s, e <=> :q) DESC LIMIT 10"
                  .formatted(MATCH),
              call -> call % Corpus.LANGUAGES,
              LANGUAGE,
              Kind.HYBRID));

  /** What a statement ranks, and by what. */
  enum Kind {
    CHUNKS,
    DOCUMENTS,
    TEXT,
    HYBRID
  }

  /** The statement's filter, computed without a database. */
  @FunctionalInterface
  interface Filter {
    boolean accepts(Corpus corpus, int chunk, int call);
  }

  private static Shape of(String name, String sql, Kind kind) {
    return new Shape(name, sql, call -> call, ANY, kind);
  }

  private static Shape of(String name, String sql, IntFunction<Object> value, Filter filter) {
    return new Shape(name, sql, value, filter, Kind.CHUNKS);
  }

  /** Whether it ranks by the distance alone, so that pgvector runs it and its recall is known. */
  boolean ranksByDistance() {
    return kind == Kind.CHUNKS || kind == Kind.DOCUMENTS;
  }

  /** The ids that an exact search returns for a judged query. */
  List<Integer> exact(Corpus corpus, int call) {
    float[] distances = corpus.distances(call);
    PriorityQueue<Integer> farthestFirst =
        new PriorityQueue<>(Comparator.comparingDouble(chunk -> -distances[chunk]));
    float bound = Float.MAX_VALUE;
    for (int chunk = 0; chunk < distances.length; chunk++) {
      if (distances[chunk] < bound && filter.accepts(corpus, chunk, call)) {
        farthestFirst.add(chunk);
        bound =
            farthestFirst.size() > ROWS * Corpus.CHUNKS_A_DOCUMENT
                ? distances[farthestFirst.remove()]
                : bound;
      }
    }
    return farthestFirst.stream()
        .sorted(Comparator.comparingDouble(chunk -> distances[chunk]))
        .map(chunk -> kind == Kind.DOCUMENTS ? Corpus.document(chunk) : chunk)
        .distinct()
        .limit(ROWS)
        .toList();
  }
}
