package io.phenixdb.benchmarks.graph.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A social network with the proportions of LDBC SNB: each person has about 36 friends and 100
 * messages, and causes about 620 edges. Degrees are skewed. Most friends are neighbours in the
 * order of their ids, and replies and likes mostly come from friends.
 */
final class SnbData implements GraphData {
  private static final long DAY_MILLIS = 86_400_000;
  private static final long SPAN_MILLIS = 1_000 * DAY_MILLIS;
  private static final int CLASSES = 70;

  private final Random random = new Random(42);
  private final int persons;
  private final int countries;
  private final int tags;
  private final int names;
  private final List<List<Integer>> friends = new ArrayList<>();
  private final int[] homeCountry;
  private long messages;

  SnbData(int persons) {
    this.persons = persons;
    this.countries = Math.clamp(persons / 50, 4, 110);
    this.tags = Math.clamp(persons, 50, 16_000);
    this.names = Math.max(10, persons / 20);
    this.homeCountry = new int[persons];
  }

  @Override
  public void write(CsvTables tables) {
    writeDictionaries(tables);
    IntStream.range(0, persons).forEach(person -> writePerson(tables, person));
    writeFriends(tables);
    IntStream.range(0, 3 * persons).forEach(forum -> writeForum(tables, forum));
  }

  private void writeDictionaries(CsvTables tables) {
    IntStream.range(0, countries).forEach(id -> tables.add("country", id, "Country" + id));
    for (int id = 0; id < 12 * countries; id++) {
      tables.add("city", id, "City" + id, id % countries);
      tables.add("university", id, "University" + id, id);
      tables.add("company", id, "Company" + id, id % countries);
    }
    for (int id = 0; id < CLASSES; id++) {
      tables.add("tagclass", id, "Class" + id, id == 0 ? null : (Object) ((id - 1) / 4));
    }
    IntStream.range(0, tags)
        .forEach(id -> tables.add("tag", id, "Tag" + id, random.nextInt(CLASSES)));
  }

  private void writePerson(CsvTables tables, int id) {
    homeCountry[id] = GraphData.skewed(random, countries, 2);
    tables.add(
        "person",
        id,
        "First" + GraphData.skewed(random, names, 2),
        "Last" + random.nextInt(names),
        100 * random.nextInt(1, 13) + random.nextInt(1, 29),
        random.nextLong(SPAN_MILLIS / 2),
        homeCountry[id] + countries * random.nextInt(12));
    different(24, this::tag).forEach(tag -> tables.add("has_interest", id, tag));
    different(random.nextInt(2), () -> random.nextInt(12 * countries))
        .forEach(university -> tables.add("studies", id, university));
    different(random.nextInt(5), () -> random.nextInt(12 * countries))
        .forEach(company -> tables.add("works", id, company, random.nextInt(2000, 2015)));
  }

  private void writeFriends(CsvTables tables) {
    IntStream.range(0, persons).forEach(_ -> friends.add(new ArrayList<>()));
    for (int a = 0; a < persons; a++) {
      for (int i = 2 + GraphData.skewed(random, 85, 4); i > 0; i--) {
        int b = (a + 1 + GraphData.skewed(random, persons - 1, 3)) % persons;
        if (!friends.get(a).contains(b)) {
          friends.get(a).add(b);
          friends.get(b).add(a);
          long since = random.nextLong(SPAN_MILLIS);
          tables.add("knows", a, b, since);
          tables.add("knows", b, a, since);
        }
      }
    }
  }

  private void writeForum(CsvTables tables, int forum) {
    int moderator = friend(random.nextInt(persons));
    tables.add("forum", forum, "Forum" + forum, moderator);
    List<Integer> members =
        different(2 + GraphData.skewed(random, 130, 3), () -> friend(friend(moderator)));
    members.forEach(
        member -> tables.add("has_member", forum, member, random.nextLong(SPAN_MILLIS)));
    for (int i = GraphData.skewed(random, 35, 2); i > 0; i--) {
      int author = members.get(random.nextInt(members.size()));
      writeThread(tables, new Message(author, random.nextLong(SPAN_MILLIS), forum, null), 0);
    }
  }

  /** A post has a forum, and a comment has a parent. */
  private record Message(
      int author, long created, @Nullable Integer forum, @Nullable Long parent) {}

  private void writeThread(CsvTables tables, Message message, int depth) {
    long id = messages++;
    int author = message.author();
    tables.add(
        "message",
        id,
        message.created(),
        "Message " + id + " about something".repeat(random.nextInt(1, 8)),
        author,
        random.nextInt(10) == 0 ? GraphData.skewed(random, countries, 2) : homeCountry[author],
        message.forum(),
        message.parent());
    different(random.nextInt(depth == 0 ? 5 : 3), this::tag)
        .forEach(tag -> tables.add("has_tag", id, tag));
    different(GraphData.skewed(random, 8, 6), () -> friend(author))
        .forEach(liker -> tables.add("likes", liker, id, later(message)));
    for (int i = depth > 8 ? 0 : GraphData.skewed(random, depth == 0 ? 4 : 3, depth == 0 ? 2 : 3);
        i > 0;
        i--) {
      writeThread(tables, new Message(friend(author), later(message), null, id), depth + 1);
    }
  }

  private long later(Message message) {
    return message.created() + 1 + random.nextLong(3 * DAY_MILLIS);
  }

  private int friend(int person) {
    List<Integer> own = friends.get(person);
    return own.get(random.nextInt(own.size()));
  }

  private int tag() {
    return GraphData.skewed(random, tags, 3);
  }

  private static List<Integer> different(int draws, IntSupplier draw) {
    return IntStream.generate(draw).limit(draws).distinct().boxed().toList();
  }

  @Override
  public Map<String, Object> parameters(Random draw) {
    long person = draw.nextInt(persons);
    long from = draw.nextLong(SPAN_MILLIS / 3, 2 * SPAN_MILLIS / 3);
    return Map.ofEntries(
        Map.entry("person", person),
        Map.entry("stranger", (person + draw.nextInt(1, persons)) % persons),
        Map.entry("message", draw.nextLong(messages)),
        Map.entry("name", "First" + GraphData.skewed(draw, names, 2)),
        Map.entry("from", from),
        Map.entry("to", from + 90 * DAY_MILLIS),
        Map.entry("recently", SPAN_MILLIS - 60 * DAY_MILLIS),
        Map.entry("country", "Country" + draw.nextInt(2)),
        Map.entry("other", "Country" + draw.nextInt(2, 4)),
        Map.entry("tag", "Tag" + draw.nextInt(5, 50)),
        Map.entry("class", "Class" + draw.nextInt(1, 20)),
        Map.entry("birthday", 100L * draw.nextInt(1, 12) + 21),
        Map.entry("year", (long) draw.nextInt(2004, 2014)));
  }
}
