package io.phenixdb.executor.session;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The statements that a session has named by PREPARE. Confined to the session. */
public final class NamedStatements {
  /** Names of one session; beyond it PREPARE is refused (54000). */
  private static final int CAPACITY = 10_000;

  private final Map<String, Entry> statements = new HashMap<>();

  private record Entry(NamedStatement statement, Instant time) {}

  private final Runnable removed;

  /** No statements yet; {@code removed} runs after any have been forgotten. */
  public NamedStatements(Runnable removed) {
    this.removed = removed;
  }

  /** Remembers a statement; 42P05 when the name is taken. */
  public void add(String name, NamedStatement statement, Instant time) {
    if (statements.size() >= CAPACITY) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the session has " + CAPACITY + " prepared statements; DEALLOCATE those not needed");
    }
    if (statements.putIfAbsent(name, new Entry(statement, time)) != null) {
      throw new DatabaseException(
          SqlState.DUPLICATE_PREPARED_STATEMENT,
          "prepared statement \"" + name + "\" already exists");
    }
  }

  /** Whether there is none. */
  public boolean isEmpty() {
    return statements.isEmpty();
  }

  /** Forgets a statement, or all for null; 26000 for an unknown name. */
  public void remove(@Nullable String name) {
    int before = statements.size();
    if (name == null) {
      statements.clear();
    } else {
      NamedStatement unused = find(name);
      statements.remove(name);
    }
    if (statements.size() < before) {
      removed.run();
    }
  }

  /** The statement of a name; 26000 when there is none. */
  public NamedStatement find(String name) {
    Entry entry = statements.get(name);
    if (entry == null) {
      throw new DatabaseException(
          SqlState.INVALID_STATEMENT_NAME,
          "prepared statement \"" + name + "\" does not exist in this session");
    }
    return entry.statement();
  }

  /** All of them, as {@code pg_prepared_statements} shows them. */
  public List<SessionControl.Prepared> describe() {
    return statements.entrySet().stream()
        .map(each -> describe(each.getKey(), each.getValue()))
        .toList();
  }

  private static SessionControl.Prepared describe(String name, Entry entry) {
    List<String> types = entry.statement().types();
    String text =
        "PREPARE "
            + Identifiers.text(name)
            + (types.isEmpty() ? "" : "(" + String.join(", ", types) + ")")
            + " AS "
            + entry.statement().sql();
    return new SessionControl.Prepared(name, SecretMasking.of(text), types, entry.time(), true);
  }
}
