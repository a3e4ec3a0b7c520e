package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Random choices, and the state of the statement that is being drawn. Confined to one thread. */
public final class Draw {
  private final Random random;

  private int aliases;
  private int budget;

  public Draw(long seed) {
    this.random = new Random(seed);
  }

  /** Begins a statement with at most so many subqueries and joins. */
  void begin(int size) {
    aliases = 0;
    budget = size;
  }

  /** Whether the statement gets one more subquery or join. */
  boolean grows(int percent) {
    boolean grows = budget > 0 && chance(percent);
    budget -= grows ? 1 : 0;
    return grows;
  }

  /** Allows further subqueries and joins. */
  void allow(int count) {
    budget += count;
  }

  Sql withoutSubqueries(Supplier<Sql> piece) {
    int left = budget;
    budget = 0;
    Sql sql = piece.get();
    budget = left;
    return sql;
  }

  public String alias(String prefix) {
    return prefix + ++aliases;
  }

  public boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** A number from the least to the most, both included. */
  public int number(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  public <T> T of(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  public String of(String... options) {
    return of(List.of(options));
  }

  public <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }

  /** From the least to the most different items, as far as there are so many. */
  public <T> List<T> some(List<T> items, int least, int most) {
    return shuffled(items).subList(0, Math.min(items.size(), number(least, most)));
  }

  public <T> List<T> times(int least, int most, Supplier<T> item) {
    return Stream.generate(item).limit(number(least, most)).toList();
  }

  /** A clause that is sometimes present, and that a reduction may leave out. */
  Sql sometimes(int percent, Supplier<Sql> clause) {
    return chance(percent) ? clause.get().optional() : Sql.NOTHING;
  }

  Sql sometimes(int percent, String clause) {
    return sometimes(percent, () -> Sql.of(clause));
  }
}
