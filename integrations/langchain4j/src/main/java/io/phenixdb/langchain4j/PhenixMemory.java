package io.phenixdb.langchain4j;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.rag.content.Content;
import dev.langchain4j.rag.content.ContentMetadata;
import dev.langchain4j.rag.content.retriever.ContentRetriever;
import dev.langchain4j.rag.query.Query;
import io.phenixdb.documents.Connections;
import io.phenixdb.documents.MemoryTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The long-term memory of one user. It finds notes by words, meaning, context, links, time and
 * feedback, in one statement.
 *
 * <pre>
 * PhenixMemory ann = PhenixMemory.open(dataSource, "note", embeddingModel, "ann");
 * long id = ann.remember("I am vegetarian");
 * ann.reinforce(id, "What do I eat?", 1);
 * </pre>
 *
 * <p>Thread-safe. An error of the database is a {@link PhenixStoreException}.
 */
public final class PhenixMemory implements ContentRetriever {
  private static final int DEFAULT_COUNT = 10;

  private final MemoryTable table;
  private final EmbeddingModel model;

  private PhenixMemory(MemoryTable table, EmbeddingModel model) {
    this.table = table;
    this.model = model;
  }

  /** The notes of a user in the memory of a name, which is created when it is missing. */
  public static PhenixMemory open(
      DataSource source, String name, EmbeddingModel model, String user) {
    MemoryTable table = new MemoryTable(Connections.of(source), name, user);
    return PhenixStoreException.run(() -> {
      table.create(model.dimension());
      return new PhenixMemory(table, model);
    });
  }

  /** The notes of another user in the same memory. It runs no statement. */
  public PhenixMemory forUser(String user) {
    return new PhenixMemory(table.of(user), model);
  }

  /** Stores a note, and returns its id. */
  public long remember(String text) {
    return remember(text, Map.of());
  }

  /**
   * Stores a note, and returns its id.
   *
   * @param metadata any of {@code subject}, {@code speaker}, {@code thread} and {@code time}
   */
  public long remember(String text, Map<String, Object> metadata) {
    float[] embedding = embed(MemoryTable.embeddedText(text, metadata));
    return PhenixStoreException.run(() -> table.remember(text, embedding, metadata));
  }

  @Override
  public List<Content> retrieve(Query query) {
    return recall(query.text(), DEFAULT_COUNT, null);
  }

  /**
   * The notes that fit a question best, with their {@code id} among the metadata.
   *
   * @param asOf a time at which they were valid, or null for the current notes
   */
  public List<Content> recall(String question, int count, @Nullable Instant asOf) {
    return PhenixStoreException.run(() -> table.recall(question, embed(question), count, asOf))
        .stream()
        .map(note ->
            Content.from(
                TextSegment.from(note.text(), Metadata.from(note.metadata())),
                Map.of(ContentMetadata.SCORE, note.score())))
        .toList();
  }

  /** States that a note was useful (1) or not (-1); tells whether the user has that note. */
  public boolean reinforce(long id, double amount) {
    return PhenixStoreException.run(() -> table.reinforce(id, amount, null, null));
  }

  /** States that a note answers a question (1) or not (-1); tells whether the user has it. */
  public boolean reinforce(long id, String question, double amount) {
    return PhenixStoreException.run(() -> table.reinforce(id, amount, question, embed(question)));
  }

  /** Replaces a note, and returns the new id. It is empty if the user has no such current note. */
  public OptionalLong supersede(long id, String text) {
    return PhenixStoreException.run(() -> {
      Long next = table.supersede(id, text, this::embed);
      return next == null ? OptionalLong.empty() : OptionalLong.of(next);
    });
  }

  /** Deletes all notes of the user and erases them from the files; returns their number. */
  public long forgetUser() {
    return PhenixStoreException.run(table::forget);
  }

  private float[] embed(String text) {
    return model.embed(text).content().vector();
  }
}
