package io.phenixdb.parser.routine;

import io.phenixdb.parser.text.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The body of a routine.
 *
 * @param conflict what a name means that is both a column and a variable
 * @param statements all that it holds of SQL, expressions included
 * @param lines where each step that is written in PL/pgSQL begins, by its identity
 */
public record Body(
    Block block, VariableConflict conflict, List<Sql> statements, Map<Step, Integer> lines) {
  private static final Set<String> BEYOND_ARGUMENTS =
      Set.of(
          "select",
          "from",
          "now",
          "current_date",
          "current_time",
          "current_timestamp",
          "localtime",
          "localtimestamp",
          "clock_timestamp",
          "random",
          "gen_random_uuid",
          "nextval",
          "currval",
          "current_user",
          "session_user",
          "current_setting");

  public Body {
    statements = List.copyOf(statements);
  }

  /**
   * Reads PL/pgSQL. Its statements of SQL are not looked into.
   *
   * @throws ParseError 42601 for what is none
   */
  public static Body ofPlpgsql(String text) {
    return new BlockParser(text).body();
  }

  /**
   * Reads statements of SQL.
   *
   * @param returns whether the rows of the last one are the result
   */
  public static Body ofSql(String text, boolean returns) {
    List<Sql> statements = split(text);
    List<Step> steps = new ArrayList<>();
    for (Sql statement : statements) {
      Step.Source source = Step.Source.of(statement);
      boolean last = steps.size() == statements.size() - 1;
      steps.add(
          returns && last
              ? new Step.ReturnQuery(source)
              : new Step.Run(source, List.of(), false, true));
    }
    steps.add(new Step.Return(null));
    return new Body(Block.of(steps), VariableConflict.USE_COLUMN, statements, Map.of());
  }

  /**
   * Whether it holds nothing but expressions, and these name no table, sequence, clock or random
   * number.
   */
  public boolean computesOnly() {
    for (Sql statement : statements) {
      TokenCursor reader = new TokenCursor(statement.text());
      if (!reader.take("SELECT") || reader.holdsAny(BEYOND_ARGUMENTS)) {
        return false;
      }
    }
    return true;
  }

  /** Where a step stands, as a call stack names it; null stands for the declarations. */
  public String placeOf(@Nullable Step step) {
    String kind =
        switch (step) {
          case Step.Assign _ -> "assignment";
          case Step.Run run ->
              run.source().dynamic() ? "EXECUTE" : run.discards() ? "PERFORM" : "SQL statement";
          case Step.ForRows loop ->
              loop.rows().dynamic() ? "FOR over EXECUTE statement" : "FOR over SELECT rows";
          case Step.Raise raise when "assert_failure".equals(raise.condition()) -> "ASSERT";
          case Step.Diagnostics _ -> "GET DIAGNOSTICS";
          case null -> "";
          default ->
              step.getClass()
                  .getSimpleName()
                  .replaceAll("\\B(?=[A-Z])", " ")
                  .toUpperCase(Locale.ROOT);
        };
    return step != null && lines.get(step) instanceof Integer line
        ? "line " + line + " at " + kind
        : "during statement block local variable initialization";
  }

  /** The statements of a text that has semicolons between them. */
  public static List<Sql> split(String text) {
    TokenCursor reader = new TokenCursor(text);
    List<Sql> statements = new ArrayList<>();
    while (!reader.atEnd()) {
      if (!reader.take(";")) {
        int line = reader.line();
        statements.add(new Sql(reader.until(";"), line));
      }
    }
    return statements;
  }
}
