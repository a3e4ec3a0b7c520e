package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.parser.datetime.DateOrder;
import java.time.ZoneId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A statement's view of its session. Immutable: one instance serves many statements.
 *
 * @param user CURRENT_USER
 * @param sessionUser SESSION_USER
 * @param schema CURRENT_SCHEMA
 * @param catalogName CURRENT_CATALOG
 * @param version VERSION()
 * @param zone the session's time zone
 * @param settings the values of settings by their names; null for others
 * @param sequences what the session took from sequences
 * @param sessions what it may do to sessions
 * @param searchEffort the nearest rows that every vector search covers at least
 */
public record SessionView(
    String user,
    String sessionUser,
    String schema,
    String catalogName,
    String version,
    ZoneId zone,
    DateOrder dateOrder,
    Function<String, @Nullable String> settings,
    int searchEffort,
    SequenceValues sequences,
    SessionControl sessions) {
  /** The same with another CURRENT_USER. */
  SessionView withUser(String other) {
    return new SessionView(
        other,
        sessionUser,
        schema,
        catalogName,
        version,
        zone,
        dateOrder,
        settings,
        searchEffort,
        sequences,
        sessions);
  }
}
