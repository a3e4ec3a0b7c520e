package io.phenixdb.parser.routine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A statement of PL/pgSQL. A label is empty where there is none. Immutable. */
public sealed interface Step
    permits Block,
        Step.Assign,
        Step.If,
        Step.While,
        Step.ForRange,
        Step.ForRows,
        Step.ForCursor,
        Step.ForEach,
        Step.Jump,
        Step.Return,
        Step.ReturnNext,
        Step.ReturnQuery,
        Step.Raise,
        Step.Run,
        Step.Call,
        Step.Open,
        Step.Fetch,
        Step.Close,
        Step.Diagnostics,
        Step.EndTransaction {
  /** A variable or a field of one, with the label of its block if that is written. */
  record Target(List<String> names) {}

  /**
   * A statement to run.
   *
   * @param dynamic whether {@code sql} computes the statement's text, as in EXECUTE
   * @param using the values of {@code $1} and so on in such a text
   */
  record Source(Sql sql, boolean dynamic, List<Sql> using) {
    /** A statement as it is written. */
    public static Source of(Sql sql) {
      return new Source(sql, false, List.of());
    }
  }

  /**
   * An assignment to a variable or to a part of it.
   *
   * @param element for {@code target[subscript]}, which an array changes in place; else null
   * @param value the new value of the whole target
   */
  record Assign(Target target, @Nullable Element element, Sql value) implements Step {}

  /** The position and the new value of an element. */
  record Element(Sql subscript, Sql value) {}

  /** IF; an ELSIF is an IF in {@code otherwise}. */
  record If(Sql condition, List<Step> then, List<Step> otherwise) implements Step {}

  /** WHILE, or LOOP without a condition. */
  record While(String label, @Nullable Sql condition, List<Step> body) implements Step {}

  /** {@code FOR variable IN [REVERSE] from .. to [BY step]}. */
  record ForRange(
      String label,
      String variable,
      boolean reverse,
      Sql from,
      Sql to,
      @Nullable Sql step,
      List<Step> body)
      implements Step {}

  /** {@code FOR targets IN query}. */
  record ForRows(String label, List<Target> targets, Source rows, List<Step> body)
      implements Step {}

  /** {@code FOR variable IN cursor (arguments)}. */
  record ForCursor(String label, String variable, Open open, List<Step> body) implements Step {}

  /** {@code FOREACH targets [SLICE dimensions] IN ARRAY array}. */
  record ForEach(String label, List<Target> targets, int slice, Sql array, List<Step> body)
      implements Step {}

  /** EXIT, or CONTINUE where {@code again} is set. */
  record Jump(String label, boolean again) implements Step {}

  /** RETURN. */
  record Return(@Nullable Sql value) implements Step {}

  /** RETURN NEXT; without a value it returns the output parameters. */
  record ReturnNext(@Nullable Sql value) implements Step {}

  /** RETURN QUERY. */
  record ReturnQuery(Source rows) implements Step {}

  /**
   * RAISE; with nothing but its level, it raises the error that is being handled again.
   *
   * @param level in upper case
   * @param condition its name or SQLSTATE, or null
   * @param format computes the message, with a percent sign for each of the values
   * @param options of USING, by their names in lower case
   */
  record Raise(
      String level,
      @Nullable String condition,
      @Nullable Sql format,
      List<Sql> values,
      Map<String, Sql> options)
      implements Step {}

  /**
   * A statement of SQL, PERFORM or EXECUTE.
   *
   * @param into what takes its first row
   * @param strict whether it must have exactly one row
   * @param discards whether it may have rows that nothing takes
   */
  record Run(Source source, List<Target> into, boolean strict, boolean discards) implements Step {}

  /** CALL; the variables among its arguments take the values of output parameters. */
  record Call(Sql sql) implements Step {}

  /** OPEN of a bound cursor with arguments, or of any with a query. */
  record Open(String cursor, List<Argument> arguments, @Nullable Source query, boolean scrolls)
      implements Step {}

  /** An argument of a cursor; the name is null for a positional one. */
  record Argument(@Nullable String name, Sql value) {}

  /**
   * FETCH, or MOVE where nothing takes the row.
   *
   * @param absolute whether {@code count} is a position, from the end where negative; else a
   *     distance
   */
  record Fetch(String cursor, boolean absolute, Sql count, List<Target> into) implements Step {}

  /** CLOSE. */
  record Close(String cursor) implements Step {}

  /** One item of GET DIAGNOSTICS, by its name in lower case. */
  record Diagnostics(Target target, String item, boolean stacked) implements Step {}

  /** COMMIT or ROLLBACK. */
  record EndTransaction(boolean commit) implements Step {}
}
