package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Outcomes.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comments of a script that say why a real PostgreSQL cannot confirm a block. Immutable.
 *
 * <p>These apply to the next block. The first three fail the test unless PostgreSQL does what they
 * say:
 *
 * <pre>
 * # PostgreSQL fails with 42883: REASON
 * # PostgreSQL accepts: REASON       the block expects an error; the statement is rolled back
 * # PostgreSQL differs: REASON       it succeeds with other rows, names or another count
 * # PostgreSQL spelling: STATEMENT   this runs instead, and has the block's result
 * </pre>
 *
 * <p>{@code # PostgreSQL lacks WORDS, WORDS: FEATURE} applies to the rest of the script. It excuses
 * a block that contains one of the phrases, if PostgreSQL does not know its syntax or one of its
 * names. It never excuses another value or an error in the data, and each phrase must be needed.
 *
 * @param verdicts by the line of their block
 * @param spellings by the line of their block
 */
record PostgresMarks(
    Map<Integer, Verdict> verdicts, Map<Integer, String> spellings, List<Lack> lacks) {
  private static final Pattern MARK =
      Pattern.compile(
          "# PostgreSQL (fails with \\w{5}|accepts|differs|spelling|lacks [^:]+): (.+)");

  /** A syntax error, a missing feature, or an unknown function, object, table, column or schema. */
  private static final Set<String> UNKNOWN =
      Set.of("42601", "0A000", "42883", "42704", "42P01", "42703", "3F000");

  /**
   * What PostgreSQL does instead of what a block expects.
   *
   * @param state the SQLSTATE of its failure, or empty
   * @param accepts whether it succeeds where the block expects an error
   */
  record Verdict(String state, boolean accepts, String reason) {}

  /** A phrase that belongs to a feature of PhenixDB. */
  record Lack(int line, String phrase, String feature) {
    boolean excuses(SqlScript.Block block, Outcome outcome) {
      return block.line() > line
          && isUnknown(outcome)
          && Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(phrase) + "(?!\\w)")
              .matcher(block.sql())
              .find();
    }
  }

  static boolean isUnknown(Outcome outcome) {
    return UNKNOWN.contains(outcome.state());
  }

  static PostgresMarks parse(String text) {
    Map<Integer, Verdict> verdicts = new HashMap<>();
    Map<Integer, String> spellings = new HashMap<>();
    List<Lack> lacks = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int index = 0; index < lines.size(); index++) {
      Matcher mark = MARK.matcher(lines.get(index));
      if (!mark.matches()) {
        continue;
      }
      String[] words = mark.group(1).split(" ", 2);
      String rest = mark.group(2);
      switch (words[0]) {
        case "lacks" -> {
          for (String phrase : words[1].split(", ", -1)) {
            lacks.add(new Lack(index + 1, phrase, rest));
          }
        }
        case "spelling" -> put(spellings, lines, index, rest);
        case "fails" ->
            put(verdicts, lines, index, new Verdict(words[1].replace("with ", ""), false, rest));
        default -> put(verdicts, lines, index, new Verdict("", words[0].equals("accepts"), rest));
      }
    }
    return new PostgresMarks(verdicts, spellings, lacks);
  }

  private static <T> void put(Map<Integer, T> marks, List<String> lines, int index, T mark) {
    int next = index;
    while (next < lines.size() && lines.get(next).startsWith("#")) {
      next++;
    }
    boolean beforeBlock = next < lines.size() && !lines.get(next).isBlank();
    if (!beforeBlock || marks.put(next + 1, mark) != null) {
      throw new IllegalArgumentException("line " + (index + 1) + ": a mark needs its own block");
    }
  }
}
