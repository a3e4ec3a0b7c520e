package io.phenixdb.sqltests.catalog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects how our answers differ from PostgreSQL's, a line each. In {@code subject.column user
 * [key] theirs => ours}, the word {@code user} marks a row about the test's schema, and {@code
 * system} any other.
 */
final class Differences {
  private static final Pattern OF_USERS = Pattern.compile("\\b(public|shop|closed|reader|jdbc)\\b");

  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\n\\s*");

  private final Set<String> lines = new TreeSet<>();
  private final Set<String> seen = new HashSet<>();
  private String database = "memory";
  private String visit = "";

  Set<String> lines() {
    return lines;
  }

  /** The differences that are new from now on end with the database and the role that show them. */
  void begin(String otherDatabase, String user) {
    database = otherDatabase;
    visit = " @" + otherDatabase + "/" + user;
  }

  void add(String difference) {
    String line = LINE_BREAK.matcher(difference).replaceAll(" ").replace(database, "memory");
    if (seen.add(line)) {
      lines.add(line + visit);
    }
  }

  /** Whether both queries succeeded. If only one did, or the errors differ, that is noted. */
  boolean succeeded(String subject, Answer theirs, Answer ours) {
    if (!theirs.state().equals(ours.state())) {
      add(subject + " outcome " + outcome(theirs) + " => " + outcome(ours));
    }
    return !theirs.failed() && !ours.failed();
  }

  private static String outcome(Answer answer) {
    return answer.failed() ? answer.state() : "ok";
  }

  /**
   * Compares two answers. Columns are matched by name, and rows by a key.
   *
   * @param key its columns; if empty, up to three leading names, and as many further columns as
   *     tell the rows apart
   */
  void compare(String subject, Answer theirs, Answer ours, List<String> key) {
    if (!succeeded(subject, theirs, ours)) {
      return;
    }
    List<String> shared = theirs.columns().stream().filter(ours.columns()::contains).toList();
    compareColumns(subject, theirs, ours, shared);
    List<List<String>> left = theirs.project(positions(theirs, shared));
    List<List<String>> right = ours.project(positions(ours, shared));
    List<Integer> keyPositions =
        key.isEmpty()
            ? leading(theirs, preferred(left), preferred(right))
            : key.stream().filter(shared::contains).map(shared::indexOf).toList();
    Map<String, List<String>> expected = byKey(left, keyPositions);
    Map<String, List<String>> found = byKey(right, keyPositions);
    expected.forEach((name, row) -> {
      String place = place(subject, name);
      if (!(found.remove(name) instanceof List<String> other)) {
        add(subject + " lacks" + place);
        return;
      }
      for (int i = 0; i < row.size(); i++) {
        if (!row.get(i).equals(other.get(i))) {
          add(subject + "." + shared.get(i) + place + " " + row.get(i) + " => " + other.get(i));
        }
      }
    });
    found.keySet().forEach(name -> add(subject + " adds" + place(subject, name)));
  }

  private static String place(String subject, String key) {
    return (subject.endsWith(")") ? "" : OF_USERS.matcher(key).find() ? " user" : " system")
        + " ["
        + key
        + "]";
  }

  private void compareColumns(String subject, Answer theirs, Answer ours, List<String> shared) {
    for (int i = 0; i < theirs.columns().size(); i++) {
      String column = theirs.columns().get(i);
      String type = theirs.types().get(i);
      int position = ours.columns().indexOf(column);
      if (position < 0) {
        add(subject + "." + column + " is missing");
      } else if (!type.equals(ours.types().get(position))) {
        add(subject + "." + column + " type " + type + " => " + ours.types().get(position));
      }
    }
    ours.columns().stream()
        .filter(column -> !shared.contains(column))
        .forEach(column -> add(subject + "." + column + " is added"));
    if (!shared.equals(ours.columns().stream().filter(shared::contains).toList())) {
      add(subject + " has another order of columns");
    }
  }

  private static List<Integer> positions(Answer answer, List<String> columns) {
    return columns.stream().map(answer.columns()::indexOf).toList();
  }

  /** The rows about the test's schema, if there are any. Others may be equal but for an OID. */
  private static List<List<String>> preferred(List<List<String>> rows) {
    List<List<String>> own =
        rows.stream()
            .filter(row -> row.stream().limit(5).anyMatch(each -> OF_USERS.matcher(each).find()))
            .toList();
    return own.isEmpty() ? rows : own;
  }

  private static List<Integer> leading(
      Answer theirs, List<List<String>> left, List<List<String>> right) {
    int width =
        Stream.concat(left.stream(), right.stream()).mapToInt(List::size).findAny().orElse(0);
    int count =
        (int)
            theirs.types().stream()
                .takeWhile(type -> type.matches("name|oid"))
                .limit(Math.min(width, 3))
                .count();
    while (!tellsApart(left, count) || !tellsApart(right, count)) {
      count++;
    }
    return IntStream.range(0, count).boxed().toList();
  }

  private static boolean tellsApart(List<List<String>> rows, int count) {
    return rows.stream().map(row -> row.subList(0, count)).distinct().count()
        == new HashSet<>(rows).size();
  }

  /** A row that repeats a key gets a number behind it. */
  private static Map<String, List<String>> byKey(List<List<String>> rows, List<Integer> key) {
    Map<String, List<String>> found = new HashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    for (List<String> row : rows) {
      String name = key.stream().map(row::get).collect(Collectors.joining(" "));
      int count = counts.merge(name, 1, Integer::sum);
      found.put(count == 1 ? name : name + " #" + count, row);
    }
    return found;
  }
}
