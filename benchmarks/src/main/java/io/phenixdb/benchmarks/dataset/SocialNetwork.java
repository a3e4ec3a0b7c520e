package io.phenixdb.benchmarks.dataset;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * A social network in the files of LSQB, drawn by a seed: few persons have many friends, few tags
 * most of the messages. For each person there are 8 friends, 2 forums with 10 members, 6 posts and
 * 12 comments. Immutable.
 */
public final class SocialNetwork {
  private static final int COUNTRIES = 40;
  private static final int CITIES = 400;
  private static final int TAG_CLASSES = 30;
  private static final int TAGS = 1_000;
  private static final int NEIGHBORS = 6;

  private final int persons;
  private final int posts;
  private final int comments;

  /** A network of this many persons. */
  public SocialNetwork(int persons) {
    this.persons = persons;
    this.posts = 6 * persons;
    this.comments = 12 * persons;
  }

  /** Writes {@code TABLE.csv} for each table that the queries read, with a header. */
  public void write(Path folder, long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    int forums = 2 * persons;
    write(folder, "country", "id|ispartof_continent", COUNTRIES, id -> id + "|1");
    write(
        folder,
        "city",
        "id|ispartof_country",
        CITIES,
        id -> id + "|" + place(id, CITIES, COUNTRIES));
    write(folder, "tagclass", "id|issubclassof_tagclass", TAG_CLASSES, id -> id + "|1");
    write(folder, "tag", "id|hastype_tagclass", TAGS, id -> id + "|" + pick(random, TAG_CLASSES));
    write(
        folder,
        "person",
        "id|islocatedin_city",
        persons,
        id -> id + "|" + place(id, persons, CITIES));
    write(folder, "forum", "id|hasmoderator_person", forums, id -> id + "|" + any(random, persons));
    write(
        folder,
        "post",
        "id|hascreator_person|forum_containerof|islocatedin_country",
        posts,
        id -> id + "|" + pick(random, persons) + "|" + pick(random, forums) + "|1");
    write(
        folder,
        "comment",
        "id|hascreator_person|islocatedin_country|replyof_post|replyof_comment",
        comments,
        id -> {
          // A comment answers an earlier one as often as a post.
          boolean toPost = id < 10 || random.nextBoolean();
          String answered = toPost ? pick(random, posts) + "|" : "|" + any(random, id - 1);
          return id + "|" + pick(random, persons) + "|1|" + answered;
        });
    pairs(folder, "person_knows_person", "person1id|person2id", persons, persons, 4, random);
    pairs(folder, "forum_hasmember_person", "id|hasmember_person", forums, persons, 10, random);
    pairs(folder, "person_hasinterest_tag", "id|hasinterest_tag", persons, TAGS, 8, random);
    pairs(folder, "comment_hastag_tag", "id|hastag_tag", comments, TAGS, 1, random);
    pairs(folder, "post_hastag_tag", "id|hastag_tag", posts, TAGS, 1, random);
    pairs(folder, "person_likes_comment", "id|likes_comment", persons, comments, 6, random);
    pairs(folder, "person_likes_post", "id|likes_post", persons, posts, 6, random);
  }

  /** Neighbours by number live in the same place. */
  private static int place(int id, int count, int places) {
    return 1 + (int) ((id - 1L) * places / count);
  }

  private static int any(SplittableRandom random, int count) {
    return 1 + random.nextInt(count);
  }

  /** Small numbers more often than large ones. */
  private static int pick(SplittableRandom random, int count) {
    double drawn = random.nextDouble();
    return 1 + (int) (drawn * drawn * count);
  }

  private static void write(
      Path folder, String table, String header, int count, IntFunction<String> row)
      throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(folder.resolve(table + ".csv"))) {
      out.write(header + "\n");
      for (int id = 1; id <= count; id++) {
        out.write(row.apply(id) + "\n");
      }
    }
  }

  /** Different pairs, the smaller number first where both are persons; there are no self-loops. */
  private static void pairs(
      Path folder, String table, String header, int from, int to, int each, SplittableRandom random)
      throws IOException {
    boolean friends = table.equals("person_knows_person");
    Set<Long> known = new HashSet<>();
    try (BufferedWriter out = Files.newBufferedWriter(folder.resolve(table + ".csv"))) {
      out.write(header + "\n");
      for (int one = 1; one <= from; one++) {
        for (int i = 0; i < each; i++) {
          boolean neighbor = friends && i % 2 == 0;
          int other = neighbor ? Math.min(to, one + any(random, NEIGHBORS)) : pick(random, to);
          int first = friends ? Math.min(one, other) : one;
          int second = friends ? Math.max(one, other) : other;
          if ((!friends || first != second) && known.add((long) first << 32 | second)) {
            out.write(first + "|" + second + "\n");
          }
        }
      }
    }
  }
}
