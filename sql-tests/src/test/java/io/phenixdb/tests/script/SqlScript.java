package io.phenixdb.tests.script;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A script of statements with what they must do. Immutable.
 *
 * <p>Blocks are separated by empty lines; lines that begin with {@code #} are comments. The first
 * line of a block says what is expected, the next ones are the statement:
 *
 * <pre>
 * ok                   the statement succeeds
 * count 3              it changes three rows
 * error 23505          it fails with this SQLSTATE
 * query                it returns the rows after a line ----, columns separated by {@code |}
 * query sorted         the same, in any order
 * plan VectorSearch    a line of its plan, which EXPLAIN shows, contains this text
 * columns a|b          its rows have columns of these names
 * shape                it returns rows whose values vary: only their number is compared
 * </pre>
 *
 * <p>Scripts also run with their tables on shards. A block whose result depends on where rows are
 * follows a comment that begins with {@value #UNSHARDED} and gives the reason. As the first line of
 * a script, that comment exempts all of it. A block after {@value #STANDALONE} does not run in a
 * cluster.
 *
 * <p>Scripts also run on the PostgreSQL port. Where it presents a result differently, the block
 * ends with a line of {@value #POSTGRES} and one of the {@link #PRESENTATION} reasons, and a second
 * block. That one may leave out the statement. A real PostgreSQL must give the same results as that
 * port, or one of the {@link PostgresMarks} says why not. They stand before the comments above.
 */
record SqlScript(
    String name, List<Block> blocks, Set<Integer> unshardedLines, Set<Integer> standaloneLines) {
  private static final String UNSHARDED = "# Unsharded:";
  static final String POSTGRES = "==== PostgreSQL port:";
  private static final String STANDALONE = "# Standalone:";

  /** All that a port may change. Values and effects are the same on every port. */
  private static final Set<String> PRESENTATION =
      Set.of(
          "the default schema is called public",
          "the command tag has no row count",
          "notifications were sent to the client already",
          "pgjdbc translates JDBC escapes itself",
          "the Bind message lacks the value",
          "every client names a user");

  SqlScript {
    blocks = List.copyOf(blocks);
  }

  /** What a statement must do. */
  enum Kind {
    OK,
    COUNT,
    ERROR,
    QUERY,
    QUERY_SORTED,
    PLAN,
    COLUMNS,
    SHAPE
  }

  /**
   * A statement.
   *
   * @param line where the block begins
   * @param argument the count, SQLSTATE, names or text of the plan, else empty
   * @param rows expected rows as text
   * @param postgres what replaces it on the PostgreSQL port, or null
   */
  record Block(
      int line,
      Kind kind,
      String argument,
      String sql,
      List<String> rows,
      @Nullable Block postgres) {
    Block {
      rows = List.copyOf(rows);
    }

    /** The block without a demand on the order of rows, unless the query ends with an ORDER BY. */
    Block inAnyOrder() {
      String outer = sql;
      for (String before = "";
          !outer.equals(before);
          outer = outer.replaceAll("\\([^()]*\\)", "")) {
        before = outer;
      }
      boolean ordered = outer.toUpperCase(Locale.ROOT).contains("ORDER BY");
      return kind == Kind.QUERY && !ordered
          ? new Block(line, Kind.QUERY_SORTED, argument, sql, rows, postgres)
          : this;
    }
  }

  static SqlScript parse(String name, String text) {
    List<Block> blocks = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    Set<Integer> unsharded = new HashSet<>();
    Set<Integer> standalone = new HashSet<>();
    int start = 0;
    int number = 0;
    for (String line : (text + "\n\n").split("\n", -1)) {
      number++;
      if (line.startsWith("#")) {
        if (line.startsWith(UNSHARDED)) {
          unsharded.add(number + 1);
        } else if (line.startsWith(STANDALONE)) {
          standalone.add(number + 1);
        }
        continue;
      }
      if (line.isBlank()) {
        if (!lines.isEmpty()) {
          blocks.add(withVariant(name, start, lines));
          lines.clear();
        }
      } else {
        if (lines.isEmpty()) {
          start = number;
        }
        lines.add(line);
      }
    }
    return new SqlScript(name, blocks, unsharded, standalone);
  }

  /** Whether any of it runs on shards. */
  boolean runsOnShards() {
    return !unshardedLines.contains(2);
  }

  private static Block withVariant(String name, int line, List<String> lines) {
    List<String> usual = lines.stream().takeWhile(each -> !each.startsWith(POSTGRES)).toList();
    if (usual.size() == lines.size()) {
      return block(name, line, lines, null);
    }
    List<String> variant = new ArrayList<>(lines.subList(usual.size() + 1, lines.size()));
    if (statement(variant).isEmpty()) {
      variant.addAll(1, statement(usual));
    }
    String reason = lines.get(usual.size()).substring(POSTGRES.length()).strip();
    if (!PRESENTATION.contains(reason) || variant.equals(usual)) {
      throw new IllegalArgumentException(
          name
              + ":"
              + line
              + ": a variant needs a difference and one of these reasons: "
              + PRESENTATION);
    }
    return block(name, line, usual, block(name, line, variant, null));
  }

  private static List<String> statement(List<String> lines) {
    return lines.stream().skip(1).takeWhile(each -> !each.equals("----")).toList();
  }

  private static Block block(String name, int line, List<String> lines, @Nullable Block postgres) {
    String[] head = lines.getFirst().trim().split(" ", 2);
    String argument = head.length > 1 ? head[1] : "";
    Kind kind =
        switch (head[0]) {
          case "ok" -> Kind.OK;
          case "count" -> Kind.COUNT;
          case "error" -> Kind.ERROR;
          case "query" -> argument.equals("sorted") ? Kind.QUERY_SORTED : Kind.QUERY;
          case "plan" -> Kind.PLAN;
          case "columns" -> Kind.COLUMNS;
          case "shape" -> Kind.SHAPE;
          default ->
              throw new IllegalArgumentException(
                  name + ":" + line + ": a block begins with '" + lines.getFirst() + "'");
        };
    int rule = lines.indexOf("----");

    return new Block(
        line,
        kind,
        argument,
        (kind == Kind.PLAN ? "EXPLAIN " : "") + String.join("\n", statement(lines)),
        rule < 0 ? List.of() : lines.subList(rule + 1, lines.size()),
        postgres);
  }
}
