package io.phenixdb.benchmarks.features;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Statements that form a {@link Cycle}, from the resource of a group, such as {@code ddl.txt}.
 *
 * <pre>
 * [views]                 begins a block; [views] alone is one that PostgreSQL lacks
 * setup | SQL             runs once, before the first round
 * create view | SQL       is timed under this name
 * explain ~ SQL           is timed, but its answer describes the system and is not compared
 * f() g() | SELECT #(x)   is one line for each function
 * - | SQL                 runs in each round without being timed
 * check | SQL             runs only in the first round, for its answer
 * end | SQL               runs once, after the last round
 * </pre>
 *
 * <p>In the SQL, {@code {n}} is the size, {@code {i}} the number of the round, {@code {folder}} a
 * folder for files, and {@code {url}} the JDBC URL of the database.
 */
record Block(String title, boolean alone, List<Line> lines) {
  private static final Pattern HEADING = Pattern.compile("\\[(.+)]( alone)?");
  private static final Pattern LINE = Pattern.compile("(.+?) ([|~]) (.+)");

  /** A statement, with the name or keyword before it. */
  record Line(String name, boolean compared, String sql) {
    boolean isInRounds() {
      return !name.equals("setup") && !name.equals("end");
    }

    boolean isTimed() {
      return isInRounds() && role() == Step.Role.TIMED;
    }

    Step.Role role() {
      return switch (name) {
        case "-" -> Step.Role.UNTIMED;
        case "check" -> Step.Role.CHECK;
        default -> Step.Role.TIMED;
      };
    }
  }

  /** The blocks of a group. */
  static List<Block> of(Group group) {
    List<Block> blocks = new ArrayList<>();
    for (String text : FeatureFiles.lines(group + ".txt")) {
      Matcher heading = HEADING.matcher(text);
      Matcher line = LINE.matcher(text);
      if (heading.matches()) {
        blocks.add(new Block(heading.group(1), heading.group(2) != null, new ArrayList<>()));
      } else if (line.matches()) {
        String sql = line.group(3);
        for (String name :
            sql.contains("#(") ? line.group(1).split(" ", -1) : new String[] {line.group(1)}) {
          String call = sql.replace("#(", name.replace(")", ""));
          blocks.getLast().lines.add(new Line(name, line.group(2).equals("|"), call));
        }
      } else {
        throw new IllegalStateException(group + ".txt has a line without a name: " + text);
      }
    }
    return blocks;
  }

  /** The statements after a keyword, such as {@code setup}. */
  List<String> statements(String keyword) {
    return lines.stream().filter(line -> line.name.equals(keyword)).map(Line::sql).toList();
  }
}
