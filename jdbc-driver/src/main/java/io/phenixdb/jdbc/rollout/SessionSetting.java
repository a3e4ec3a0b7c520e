package io.phenixdb.jdbc.rollout;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A change to a session that is replayed on other connections. A session is an immutable list of
 * these, with the latest change for each key.
 */
record SessionSetting(String key, Change change) {
  /** Applies a setting. */
  interface Change {
    void apply(Connection connection) throws SQLException;
  }

  /** The session after this change. */
  List<SessionSetting> appendTo(List<SessionSetting> session) {
    List<SessionSetting> changed = new ArrayList<>(session);
    changed.removeIf(earlier -> earlier.key.equals(key));
    changed.add(this);
    return List.copyOf(changed);
  }

  /** Whether replaying a session overwrites all that another has set. */
  static boolean overwrites(List<SessionSetting> session, List<SessionSetting> other) {
    return other.stream()
        .allMatch(setting -> session.stream().anyMatch(each -> each.key.equals(setting.key)));
  }
}
