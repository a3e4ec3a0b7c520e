package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The statements that Parse messages have prepared, by their names. EXECUTE, DEALLOCATE and DISCARD
 * ALL apply to them as they do to those of PREPARE, and Bind finds those of PREPARE too. Confined
 * to the session.
 */
final class ProtocolStatements {
  private final Map<String, PreparedText> statements = new HashMap<>();

  /** The texts of the named ones as the client wrote them. */
  private final Map<String, Source> sources = new HashMap<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Source(String text, int[] types, Instant time) {}

  /** The texts of the statements that PREPARE has named, with casts to their declared types. */
  private final Map<String, String> declared = new HashMap<>();

  /**
   * The statement of a name, or null.
   *
   * @param prepare prepares the text of a statement that PREPARE has named, at its first use
   */
  @Nullable PreparedText get(String name, Function<String, PreparedText> prepare) {
    String text = declared.get(name);
    return text == null
        ? statements.get(name)
        : statements.computeIfAbsent(name, key -> prepare.apply(text));
  }

  boolean has(String name) {
    return statements.containsKey(name) || declared.containsKey(name);
  }

  /** Forgets a statement if PREPARE has named it; returns whether it has. */
  boolean forgetDeclared(String name) {
    if (declared.remove(name) == null) {
      return false;
    }
    close(name);
    return true;
  }

  int size() {
    return statements.size();
  }

  void put(String name, String source, PreparedText statement) {
    if (!name.isEmpty()) {
      sources.put(name, new Source(source, statement.oids(), Instant.now()));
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

  List<SessionControl.Prepared> describe() {
    List<SessionControl.Prepared> all = new ArrayList<>();
    sources.forEach((name, source) ->
        all.add(
            new SessionControl.Prepared(
                name,
                SecretMasking.of(source.text()),
                IntStream.of(source.types()).mapToObj(Integer::toUnsignedString).toList(),
                source.time(),
                false)));
    return all;
  }

  void closeAll() {
    List.copyOf(statements.keySet()).forEach(this::close);
  }

  /**
   * Before an EXECUTE of one of these, gives the session that statement as PREPARE would.
   *
   * @throws DatabaseException 42P05 for a PREPARE under the name of one of these
   */
  void declareFor(StatementText text, Session session) {
    if (sources.isEmpty()) {
      return;
    }
    TokenCursor cursor = new TokenCursor(text.sql());
    String verb = cursor.takeAny("EXECUTE", "PREPARE");
    String name = verb != null && cursor.seesAnyName() ? cursor.name() : "";
    String source = sources.get(name) instanceof Source named ? named.text() : null;
    if (source != null && "PREPARE".equals(verb)) {
      throw duplicate(name);
    }
    if (source != null && !declared.containsKey(name)) {
      try (PreparedStatement prepare =
          session.prepareOnce("PREPARE \"" + name.replace("\"", "\"\"") + "\" AS " + source)) {
        prepare.execute(List.of(), 0, 0).close();
      }
      declared.put(name, source);
    }
  }

  /** The error for a name that is taken. */
  static DatabaseException duplicate(String name) {
    return new DatabaseException(
        SqlState.DUPLICATE_PREPARED_STATEMENT,
        "prepared statement \"" + name + "\" already exists");
  }

  private static String withCasts(String source, List<String> types) {
    StringBuilder text = new StringBuilder();
    for (SqlTokens token = new SqlTokens(source); token.next(); ) {
      int number =
          token.kind() == SqlTokens.Kind.PARAMETER
              ? Integer.parseInt(source, token.start() + 1, token.end(), 10)
              : 0;
      text.append(
          number > 0 && number <= types.size()
              ? "CAST(" + token.text() + " AS " + types.get(number - 1) + ")"
              : token.text());
    }
    return text.toString();
  }

  /** Runs a statement if it is a DEALLOCATE of one of these; returns whether it was. */
  boolean deallocate(PreparedStatement statement) {
    return statement.tag().equals(StatementTag.DEALLOCATE)
        && !forgetsAll(statement)
        && !forgetDeclared(target(statement).name())
        && close(target(statement).name());
  }

  /** Notes a PREPARE, and closes all but the unnamed one after DEALLOCATE ALL or DISCARD ALL. */
  void follow(PreparedStatement succeeded) {
    if (succeeded.tag().equals(StatementTag.PREPARE)) {
      declare(succeeded.sql());
    } else if (forgetsAll(succeeded)) {
      declared.clear();
      statements.keySet().stream().filter(name -> !name.isEmpty()).toList().forEach(this::close);
    }
  }

  private void declare(String prepare) {
    TokenCursor cursor = new TokenCursor(prepare);
    cursor.expect("PREPARE");
    String name = cursor.name();
    List<String> types = list(cursor);
    cursor.expect("AS");
    declared.put(name, withCasts(prepare.substring(cursor.offset()), types));
  }

  /** Takes the items of a list in parentheses, if one follows. */
  private static List<String> list(TokenCursor cursor) {
    List<String> items = new ArrayList<>();
    if (cursor.take("(")) {
      do {
        items.add(cursor.until(",", ")"));
      } while (cursor.take(","));
      cursor.skip(")");
    }
    return items;
  }

  /** Whether a statement is DEALLOCATE ALL or DISCARD ALL. */
  static boolean forgetsAll(PreparedStatement statement) {
    String tag = statement.tag();
    return (tag.equals(StatementTag.DEALLOCATE) || tag.equals(StatementTag.DISCARD))
        && target(statement).sees("ALL");
  }

  /** A cursor at the last word of a valid DEALLOCATE or DISCARD, which names what it applies to. */
  static TokenCursor target(PreparedStatement statement) {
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
