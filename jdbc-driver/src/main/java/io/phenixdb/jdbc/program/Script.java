package io.phenixdb.jdbc.program;

import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.url.Compatibility;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Several statements in one text. As in PostgreSQL, those outside of an explicit transaction share
 * an implicit one. Immutable.
 */
public final class Script implements Program {
  private static final Execution DONE = new Execution(0, null, false, List.of());
  private final SqlText text;
  private final List<Range> statements;
  private final KeyRequest keys;

  /** The tokens of a statement. */
  private record Range(int from, int to) {}

  private Script(SqlText text, List<Range> statements, KeyRequest keys) {
    this.text = text;
    this.statements = statements;
    this.keys = keys;
  }

  /** The script in a text, or null if the text is exactly one statement. */
  public static @Nullable Script of(String sql, KeyRequest keys) {
    if (sql.indexOf(';') < 0 && beginsWithWord(sql)) {
      return null;
    }
    SqlText text = new SqlText(sql);
    if (text.is(0, "copy") && text.is(text.find(0, "stdin", ";"), "stdin")) {
      return null; // Its rows follow the semicolon.
    }
    List<Range> statements = new ArrayList<>();
    for (int from = 0, to; from < text.size(); from = to + 1) {
      to = text.find(from, ";");
      if (to > from) {
        statements.add(new Range(from, to));
      }
    }
    return statements.size() == 1 ? null : new Script(text, statements, keys);
  }

  /** Any other text may consist of comments alone. */
  private static boolean beginsWithWord(String sql) {
    int first = 0;
    while (first < sql.length() && Character.isWhitespace(sql.charAt(first))) {
      first++;
    }
    return first < sql.length() && Character.isLetter(sql.charAt(first));
  }

  /**
   * Adds RETURNING with the wanted keys, by default all columns, to a statement that lacks it, as
   * PostgreSQL's driver does. If only the identity or key columns are wanted, the database chooses
   * them.
   */
  public static String withReturning(String sql, KeyRequest keys, Compatibility compatibility) {
    if (!keys.wanted() || (keys.columns().isEmpty() && !compatibility.returnsWholeRows())) {
      return sql;
    }
    SqlText text = new SqlText(sql);
    int verb = text.is(0, "with") ? text.find(0, "select", "insert", "update", "delete") : 0;
    int end = text.find(0, "returning", ";");
    // The database itself returns the named columns of an INSERT.
    boolean needsClause =
        text.is(verb, "update", "delete") || (text.is(verb, "insert") && keys.columns().isEmpty());
    StringJoiner columns = new StringJoiner(", ").setEmptyValue("*");
    keys.columns().forEach(name -> columns.add('"' + name.replace("\"", "\"\"") + '"'));
    return needsClause && end >= text.size() - 1
        ? text.text(0, end) + " RETURNING " + columns
        : sql;
  }

  @Override
  public int parameterCount() {
    return text.parameters(0, text.size());
  }

  @Override
  public List<Execution> run(Steps steps, Map<Integer, @Nullable Object> values)
      throws SQLException {
    List<Execution> results = new ArrayList<>();
    boolean open = false;
    boolean implicit = false;
    int used = 0;
    try {
      for (Range statement : statements) {
        int from = statement.from();
        String sql = text.text(from, statement.to());
        boolean begins = text.is(from, "begin", "start");
        boolean ends = text.is(from, "commit", "end", "rollback", "abort");
        if (begins && implicit) {
          results.add(makeExplicit(steps, statement));
        } else {
          if (!open && !begins && !ends) {
            implicit = steps.begin();
          }
          // Without values, a question mark can only be an operator.
          int count = values.isEmpty() ? 0 : text.parameters(from, statement.to());
          results.add(steps.run(sql, Steps.slice(values, used, count), keys));
          used += count;
        }
        boolean toSavepoint = text.is(text.find(from, "to", ";"), "to");
        open = !ends || (open && toSavepoint);
        implicit &= open && !begins;
      }
    } catch (SQLException | RuntimeException e) {
      if (implicit) {
        steps.rollBackAfter(e);
      }
      throw e;
    }
    if (implicit) {
      steps.control("COMMIT");
    }
    return results.isEmpty() ? List.of(DONE) : results;
  }

  /** Applies the modes of a BEGIN to the implicit transaction. */
  private Execution makeExplicit(Steps steps, Range begin) throws SQLException {
    int modes = begin.from() + (text.is(begin.from() + 1, "transaction", "work") ? 2 : 1);
    return modes < begin.to()
        ? steps.control("SET TRANSACTION " + text.text(modes, begin.to()))
        : DONE;
  }
}
