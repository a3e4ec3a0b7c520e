package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.command.NamedStatement;
import io.phenixdb.planner.command.StatementTag;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statements that Parse messages have prepared, by their names. EXECUTE, DEALLOCATE and DISCARD
 * ALL apply to them as they do to those of PREPARE. Confined to the session.
 */
final class ProtocolStatements {
  private final Map<String, PreparedText> statements = new HashMap<>();

  /** The texts of the named ones as the client wrote them. */
  private final Map<String, String> sources = new HashMap<>();

  @Nullable PreparedText get(String name) {
    return statements.get(name);
  }

  int size() {
    return statements.size();
  }

  void put(String name, String source, PreparedText statement) {
    if (!name.isEmpty()) {
      sources.put(name, source);
    }
    statements.put(name, statement);
  }

  /** Closes a statement; returns whether there was one of the name. */
  boolean close(String name) {
    sources.remove(name);
    PreparedText old = statements.remove(name);
    if (old != null) {
      old.close();
    }
    return old != null;
  }

  void closeAll() {
    List.copyOf(statements.keySet()).forEach(this::close);
  }

  /**
   * The text to run: for an EXECUTE of one of these, that statement with the arguments; else the
   * same.
   *
   * @throws DatabaseException 42P05 for a PREPARE under the name of one of these
   */
  StatementText resolve(StatementText text) {
    if (sources.isEmpty()) {
      return text;
    }
    TokenCursor cursor = new TokenCursor(text.sql());
    String verb = cursor.takeAny("EXECUTE", "PREPARE");
    String name = verb != null && cursor.seesAnyName() ? cursor.name() : "";
    String source = sources.get(name);
    if (source == null) {
      return text;
    }
    if ("PREPARE".equals(verb)) {
      throw duplicate(name);
    }
    List<String> arguments = new ArrayList<>();
    if (cursor.take("(")) {
      do {
        arguments.add(cursor.until(",", ")"));
      } while (cursor.take(","));
      cursor.skip(")");
    }
    boolean wellFormed = cursor.atEnd() && (arguments.isEmpty() || cursor.follows(")"));
    return wellFormed && text.parameters().isEmpty()
        ? text.part(cut(source).with(name, arguments), 0)
        : text;
  }

  /** The error for a name that is taken. */
  static DatabaseException duplicate(String name) {
    return new DatabaseException(
        SqlState.DUPLICATE_PREPARED_STATEMENT,
        "prepared statement \"" + name + "\" already exists");
  }

  private static NamedStatement cut(String source) {
    List<String> pieces = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    int end = 0;
    for (SqlTokens token = new SqlTokens(source); token.next(); ) {
      if (token.kind() == SqlTokens.Kind.PARAMETER) {
        pieces.add(source.substring(end, token.start()));
        numbers.add(Integer.parseInt(source, token.start() + 1, token.end(), 10));
        end = token.end();
      }
    }
    pieces.add(source.substring(end));
    return new NamedStatement(pieces, numbers, List.of(), numbers.stream().reduce(0, Math::max));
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

  /** Whether a statement is DEALLOCATE ALL or DISCARD ALL. */
  static boolean forgetsAll(PreparedStatement statement) {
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
