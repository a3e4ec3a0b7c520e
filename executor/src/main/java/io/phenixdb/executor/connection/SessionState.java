package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.SequenceValues;
import io.phenixdb.executor.setting.SettingDefinition;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The transferable state of a session, without its transaction.
 *
 * @param role in whose name statements run
 * @param settings by name, in their canonical form
 * @param sequences for {@code currval} and {@code lastval}
 */
public record SessionState(
    String role, Map<String, String> settings, List<SequenceValues.Taken> sequences) {
  public SessionState {
    settings = Map.copyOf(settings);
    sequences = List.copyOf(sequences);
  }

  /** The state of a session. */
  public static SessionState of(EmbeddedSession session) {
    return new SessionState(
        session.role(),
        session.environment().options().chosen(),
        session.environment().view().sequences().all());
  }

  /**
   * Gives it to a session of the same user that has no open transaction. Each change is checked as
   * if the user had asked for it.
   *
   * @throws io.phenixdb.storage.error.DatabaseException as SET does; the session may have a part of
   *     the state then, and must not run statements before another call has succeeded
   */
  public void applyTo(EmbeddedSession session) {
    Map<String, String> before = session.environment().options().chosen();
    if (!Objects.equals(
        before.get(SettingDefinition.REPLICATION_ROLE),
        settings.get(SettingDefinition.REPLICATION_ROLE))) {
      // The login user may have had the right to it before it took another role.
      session.setOption(SettingDefinition.SESSION_AUTHORIZATION, "");
      before.put(SettingDefinition.SESSION_AUTHORIZATION, "");
    }
    before.keySet().stream()
        .filter(name -> !settings.containsKey(name))
        .forEach(session.environment().options()::reset);
    settings.forEach((name, value) -> {
      if (value.equals(before.get(name))) {
        return;
      }
      session.environment().options().adopt(name, value);
    });
    if (!role.equals(session.role())) {
      session.setRole(role.equals(session.environment().roles().user()) ? null : role);
    }
    session.environment().view().sequences().replace(sequences);
  }
}
