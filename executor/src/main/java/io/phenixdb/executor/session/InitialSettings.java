package io.phenixdb.executor.session;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.plan.command.StatementTag;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The settings with which a client has connected. As in PostgreSQL, RESET and DISCARD ALL return to
 * them, which connection pools rely on. Confined to the session.
 */
public final class InitialSettings {
  private final Session session;
  private final Map<String, String> values = new LinkedHashMap<>();

  public InitialSettings(Session session) {
    this.session = session;
  }

  /** Sets a setting and remembers its value. */
  public void set(String name, String value) {
    session.setOption(name, value);
    values.put(name.toLowerCase(Locale.ROOT), value);
  }

  /** Sets those again that a statement has reset. */
  public void follow(PreparedStatement succeeded) {
    boolean reset = succeeded.tag().equals(StatementTag.RESET);
    if (!reset && !succeeded.tag().equals(StatementTag.DISCARD)) {
      return;
    }
    TokenCursor cursor = new TokenCursor(succeeded.sql());
    var _ = cursor.takeAny("RESET", "DISCARD", "SET SESSION", "SET");
    if (cursor.sees("ALL")) {
      values.forEach(session::setOption);
    } else if (reset && cursor.seesAnyName()) {
      String name =
          cursor.sees("TIME", "ZONE")
              ? "timezone"
              : String.join(".", cursor.qualifiedName()).toLowerCase(Locale.ROOT);
      if (values.get(name) instanceof String value) {
        session.setOption(name, value);
      }
    }
  }
}
