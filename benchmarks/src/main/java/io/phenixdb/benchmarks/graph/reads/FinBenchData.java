package io.phenixdb.benchmarks.graph.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Accounts with the proportions of LDBC FinBench: each has about six transfers, and causes about
 * eleven edges. Degrees are skewed, and some transfers close a triangle.
 */
final class FinBenchData implements GraphData {
  private static final int MOST_CENTS = 1_000_000;
  private static final int PERIODS = 1_000;

  private final Random random = new Random(42);
  private final int accounts;
  private final int persons;
  private final int companies;
  private final int loans;

  /** The first two accounts of each triangle. */
  private final List<List<Long>> triangles = new ArrayList<>();

  private long events;

  FinBenchData(int accounts) {
    this.accounts = accounts;
    this.persons = accounts / 4;
    this.companies = accounts / 10;
    this.loans = accounts / 3;
  }

  @Override
  public void write(CsvTables tables) {
    IntStream.range(0, companies).forEach(id -> tables.add("company", id, "Company" + id));
    IntStream.range(0, accounts / 2)
        .forEach(id -> tables.add("medium", id, id % 3 == 0 ? "phone" : "browser", id % 10 == 0));
    IntStream.range(0, persons).forEach(id -> writePerson(tables, id));
    IntStream.range(0, loans).forEach(id -> writeLoan(tables, id));
    IntStream.range(0, accounts).forEach(id -> writeAccount(tables, id));
  }

  private void writePerson(CsvTables tables, int id) {
    tables.add("person", id, "Person" + id);
    for (int i = random.nextInt(5); i > 0; i--) {
      tables.add("invests", id, GraphData.skewed(random, companies, 4), time());
    }
    for (int i = random.nextInt(3); i > 0; i--) {
      tables.add("guarantees", id, random.nextInt(persons), time());
    }
  }

  private void writeLoan(CsvTables tables, int id) {
    int amount = cents();
    int account = random.nextInt(accounts);
    tables.add("loan", id, amount, random.nextInt(amount));
    tables.add("applies", random.nextInt(persons), id);
    for (int i = random.nextInt(1, 3); i > 0; i--) {
      tables.add("deposit", id, account, cents(), time());
      tables.add("repay", account, id, cents(), time());
    }
  }

  private void writeAccount(CsvTables tables, int id) {
    tables.add("account", id, id % 10 == 0 ? "card" : "current");
    if (id % 4 == 1) {
      tables.add("holds", random.nextInt(companies), id);
    } else {
      tables.add("owns", random.nextInt(persons), id);
    }
    tables.add("sign_in", random.nextInt(accounts / 2), id, time());
    tables.add("withdraw", id, 10 * GraphData.skewed(random, accounts / 10, 2), cents(), time());
    for (int i = 1 + GraphData.skewed(random, 25, 4); i > 0; i--) {
      transfer(tables, id, other(id));
    }
    if (random.nextInt(20) == 0) {
      int second = other(id);
      int third = other(second);
      transfer(tables, id, second);
      transfer(tables, second, third);
      transfer(tables, third, id);
      triangles.add(List.of((long) id, (long) second));
    }
  }

  private void transfer(CsvTables tables, int from, int to) {
    if (from != to) {
      tables.add("transfer", from, to, cents(), time());
    }
  }

  /** Popular accounts are spread over all ids. */
  private int other(int account) {
    int other = (int) (GraphData.skewed(random, accounts, 2) * 7_919L % accounts);
    return other == account ? (other + 1) % accounts : other;
  }

  private int cents() {
    return random.nextInt(1, MOST_CENTS);
  }

  /** A time in a random period that no other event has. */
  private long time() {
    return period(random.nextInt(PERIODS)) + events++;
  }

  private static long period(int number) {
    return (long) number << Integer.SIZE;
  }

  @Override
  public Map<String, Object> parameters(Random draw) {
    List<Long> triangle = triangles.get(draw.nextInt(triangles.size()));
    long person = draw.nextInt(persons);
    int from = draw.nextInt(PERIODS / 4);
    return Map.ofEntries(
        Map.entry("account", triangle.getFirst()),
        Map.entry("partner", triangle.getLast()),
        Map.entry("far", (triangle.getFirst() + draw.nextInt(1, accounts)) % accounts),
        Map.entry("card", 10L * draw.nextInt(accounts / 100)),
        Map.entry("person", person),
        Map.entry("stranger", (person + draw.nextInt(1, persons)) % persons),
        Map.entry("loan", (long) draw.nextInt(loans)),
        Map.entry("least", (long) MOST_CENTS / 10),
        Map.entry("from", period(from)),
        Map.entry("to", period(from + 3 * PERIODS / 4)));
  }
}
