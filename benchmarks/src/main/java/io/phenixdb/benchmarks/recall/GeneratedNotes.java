package io.phenixdb.benchmarks.recall;

import io.phenixdb.benchmarks.recall.JudgedNotes.Note;
import io.phenixdb.benchmarks.recall.JudgedNotes.Question;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Conversations of random words and of vectors around topics. Every tenth note stands alone and has
 * a subject. They show speed, and that a report runs, but not the quality of a ranking. Immutable.
 *
 * @param perUser the number of consecutive notes that one user has
 */
record GeneratedNotes(int perUser, int dimensions) {
  private static final int THREAD_LENGTH = 20;
  private static final int WORDS = 20_000;
  private static final int TOPICS = 1000;

  /** The note with an id from 1. */
  Note note(long id) {
    SplittableRandom random = new SplittableRandom(id);
    boolean alone = id % 10 == 0;
    return new Note(
        "user" + (id - 1) / perUser,
        words(random, 20),
        vector(id, random),
        alone ? "w" + random.nextInt(WORDS) : null,
        alone ? null : id % 2 == 0 ? "Ann" : "Bob",
        alone ? null : String.valueOf((id - 1) / THREAD_LENGTH),
        null);
  }

  /** A question with the first words and the topic of a note; each wording is different. */
  Question question(long id, int wording) {
    SplittableRandom random = new SplittableRandom(-id * 31 - wording);
    String text = words(new SplittableRandom(id), 2) + " " + words(random, 4);
    return new Question(note(id).owner(), text, vector(id, random), Map.of(id, 1));
  }

  /** Notes with a question for every tenth. */
  JudgedNotes judged(int count) {
    return new JudgedNotes(
        LongStream.rangeClosed(1, count).mapToObj(this::note).toList(),
        questions(count, 10, 0),
        questions(count, 20, 1));
  }

  private List<Question> questions(int count, int step, int wording) {
    return LongStream.iterate(1, id -> id <= count, id -> id + step)
        .mapToObj(id -> question(id, wording))
        .toList();
  }

  /**
   * The frequencies follow Zipf's law, without the ten most frequent words, which are stop words.
   */
  private static String words(SplittableRandom random, int count) {
    return Stream.generate(() -> "w" + (int) (10 * Math.pow(WORDS / 10.0, random.nextDouble())))
        .limit(count)
        .collect(Collectors.joining(" "));
  }

  private float[] vector(long id, SplittableRandom noise) {
    SplittableRandom topic = new SplittableRandom((id - 1) / THREAD_LENGTH % TOPICS * 7919 + 1);
    float[] vector = new float[dimensions];
    for (int i = 0; i < dimensions; i++) {
      vector[i] = (float) (topic.nextDouble(-1, 1) + noise.nextDouble(-0.6, 0.6));
    }
    return vector;
  }
}
