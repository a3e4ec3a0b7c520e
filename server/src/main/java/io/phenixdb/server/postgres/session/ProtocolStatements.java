package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.command.StatementTag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statements that Parse messages have prepared, by their names. DEALLOCATE and DISCARD ALL
 * apply to them as they do to those of PREPARE. Confined to the session.
 */
final class ProtocolStatements {
  private final Map<String, PreparedText> statements = new HashMap<>();

  @Nullable PreparedText get(String name) {
    return statements.get(name);
  }

  int size() {
    return statements.size();
  }

  void put(String name, PreparedText statement) {
    statements.put(name, statement);
  }

  /** Closes a statement; returns whether there was one of the name. */
  boolean close(String name) {
    PreparedText old = statements.remove(name);
    if (old != null) {
      old.close();
    }
    return old != null;
  }

  void closeAll() {
    List.copyOf(statements.keySet()).forEach(this::close);
  }

  /** Runs a statement if it is a DEALLOCATE of one of these; returns whether it was. */
  boolean deallocate(PreparedStatement statement) {
    return statement.tag().equals(StatementTag.DEALLOCATE)
        && !forgetsAll(statement)
        && close(target(statement).name());
  }

  /** Closes all but the unnamed one, if the session has run DEALLOCATE ALL or DISCARD ALL. */
  void follow(PreparedStatement succeeded) {
    if (forgetsAll(succeeded)) {
      statements.keySet().stream().filter(name -> !name.isEmpty()).toList().forEach(this::close);
    }
  }

  private static boolean forgetsAll(PreparedStatement statement) {
    String tag = statement.tag();
    return (tag.equals(StatementTag.DEALLOCATE) || tag.equals(StatementTag.DISCARD))
        && target(statement).sees("ALL");
  }

  /** A cursor at the last word of a valid DEALLOCATE or DISCARD, which names what it applies to. */
  private static TokenCursor target(PreparedStatement statement) {
    TokenCursor cursor = new TokenCursor(statement.sql());
    int last = cursor.mark();
    while (cursor.seesAnyName()) {
      last = cursor.mark();
      String unused = cursor.name();
    }
    cursor.reset(last);
    return cursor;
  }
}
