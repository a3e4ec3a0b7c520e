package io.phenixdb.tests.program;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes statements from a program, and then parts of them, while it still fails. Used once. */
final class Reduction {
  private static final int MAX_REPLAYS = Integer.getInteger("phenix.test.replays", 300);

  /** The start of a call or of an expression in parentheses. */
  private static final Pattern OPERAND =
      Pattern.compile(
          "(?:\\b(?:(?<!FUNCTION |PROCEDURE )f\\d+|coalesce|nullif)|(?<=[-+=<>,(] ?))\\(");

  /** A statement of a body that contains no other. The note of a trigger ends its recursion. */
  private static final Pattern STEP =
      Pattern.compile("(?<=(; |BEGIN |THEN |LOOP |\\$\\$))(?!END|RETURN|<<|#|[^;]*tg_name)[^;]*; ");

  private static final Pattern ROUTINE =
      Pattern.compile("CREATE (?:OR REPLACE )?(?:FUNCTION|PROCEDURE) (\\w+\\()");

  private final Predicate<Program> fails;
  private Program program;
  private int replays;

  Reduction(Program program, Predicate<Program> fails) {
    this.program = program;
    this.fails = fails;
  }

  void run() {
    var _ = keepsOnly(sql -> sql.matches("(?s)(CREATE|ALTER|DROP|INSERT INTO \\w+ \\(id, a, b).*"));
    dropUnusedRoutines();
    for (int length : new int[] {16, 4, 1}) {
      dropStatements(length);
      dropUnusedRoutines();
    }
    for (int i = program.statements().size() - 1; i > 0; i--) {
      if (!program.statements().get(i).matches("(CREATE TABLE|INSERT INTO \\w+ \\(id, a, b).*")) {
        shorten(i);
      }
    }
    dropStatements(1);
  }

  private boolean accepts(Program smaller) {
    boolean accepted = replays++ < MAX_REPLAYS && fails.test(smaller);
    program = accepted ? smaller : program;
    return accepted;
  }

  private boolean keepsOnly(Predicate<String> wanted) {
    List<String> all = program.statements();
    List<String> kept =
        Stream.concat(all.stream().limit(all.size() - 1).filter(wanted), Stream.of(all.getLast()))
            .toList();
    return kept.size() < all.size() && accepts(new Program(kept, program.tables()));
  }

  /** Drops the routines that no other statement names. */
  private void dropUnusedRoutines() {
    while (keepsOnly(
        sql -> {
          Matcher defined = ROUTINE.matcher(sql);
          return !defined.lookingAt()
              || program.statements().stream()
                  .anyMatch(other ->
                      !other.startsWith(defined.group()) && other.contains(defined.group(1)));
        })) {}
  }

  /** The first statement makes the table of notes, and the last one fails. */
  private void dropStatements(int length) {
    for (int to = program.statements().size() - 1; to > 1; to -= length) {
      accepts(program.without(Math.max(1, to - length), to));
    }
  }

  /** Goes from the start of a statement to its end, so that outer parts are tried first. */
  private void shorten(int index) {
    for (int at = 0; at < program.statements().get(index).length(); at++) {
      String sql = program.statements().get(index);
      Matcher step = STEP.matcher(sql).useTransparentBounds(true).region(at, sql.length());
      Matcher operand = OPERAND.matcher(sql).useTransparentBounds(true).region(at, sql.length());
      if (step.lookingAt() && replace(index, at, step.end(), "")) {
        at--;
      } else if (operand.lookingAt()) {
        replace(index, at, closing(sql, operand.end()), "1");
      }
    }
  }

  private boolean replace(int index, int from, int to, String text) {
    List<String> statements = new ArrayList<>(program.statements());
    statements.set(
        index, new StringBuilder(statements.get(index)).replace(from, to, text).toString());
    return accepts(new Program(statements, program.tables()));
  }

  private static int closing(String sql, int from) {
    int at = from;
    for (int depth = 1; depth > 0 && at < sql.length(); at++) {
      depth += sql.charAt(at) == '(' ? 1 : sql.charAt(at) == ')' ? -1 : 0;
    }
    return at;
  }
}
