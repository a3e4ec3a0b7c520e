package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.operator.SequenceValues;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.jdbc.wire.SessionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between the state of a session and the image that a routing driver carries. */
final class SessionImages {
  /** Their defaults may differ between nodes, and a statement would notice. */
  private static final List<String> EFFECTIVE =
      List.of(
          SettingDefinition.TIME_ZONE,
          SettingDefinition.DATE_STYLE,
          SettingDefinition.STATEMENT_TIMEOUT,
          SettingDefinition.LOCK_TIMEOUT);

  private SessionImages() {}

  static SessionImage of(EmbeddedSession session) {
    SessionState state = SessionState.of(session);
    Map<String, String> settings = new HashMap<>(state.settings());
    settings.remove(SettingDefinition.REQUIRE_LEADER); // It concerns the home node alone.
    return new SessionImage(
        state.role(),
        settings,
        effective(session),
        state.sequences().stream()
            .flatMap(taken -> Stream.of(taken.sequenceId(), taken.value()))
            .toList());
  }

  static Map<String, String> effective(EmbeddedSession session) {
    return EFFECTIVE.stream().collect(Collectors.toMap(name -> name, session::option));
  }

  /** Gives a session an image. It comes from a client, so each change is checked as SET is. */
  static void apply(SessionImage image, EmbeddedSession session) {
    Map<String, String> before = SessionState.of(session).settings();
    Map<String, String> settings = new HashMap<>();
    image
        .settings()
        .forEach((name, value) ->
            settings.put(
                name,
                value.equals(before.get(name))
                    ? value
                    : SettingDefinition.of(name).canonical().apply(value)));
    settings.compute(SettingDefinition.REQUIRE_LEADER, (name, _) -> before.get(name));
    List<SequenceValues.Taken> sequences = new ArrayList<>();
    for (int i = 0; i < image.sequences().size(); i += 2) {
      sequences.add(
          new SequenceValues.Taken(image.sequences().get(i), image.sequences().get(i + 1)));
    }
    new SessionState(image.role(), settings, sequences).applyTo(session);
  }
}
