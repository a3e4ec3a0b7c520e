package io.phenixdb.jdbc.wire;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a session between transactions, which the driver carries from node to node.
 *
 * @param settings those that the session has set
 * @param effective settings that must have the same value on another node, also by default
 * @param sequences pairs of a sequence id and its {@code currval}; the last is {@code lastval}
 */
public record SessionImage(
    String role,
    Map<String, String> settings,
    Map<String, String> effective,
    List<Long> sequences) {
  public SessionImage {
    settings = Map.copyOf(settings);
    effective = Map.copyOf(effective);
    sequences = List.copyOf(sequences);
  }

  static void write(WireOutput output, @Nullable SessionImage image) {
    output.putBoolean(image != null);
    if (image != null) {
      output.putText(image.role);
      SettingsCodec.writeProperties(output, image.settings);
      SettingsCodec.writeProperties(output, image.effective);
      output.putInt(image.sequences.size() / 2);
      image.sequences.forEach(output::putLong);
    }
  }

  static @Nullable SessionImage read(WireInput input) throws SQLException {
    if (!input.getBoolean()) {
      return null;
    }
    return new SessionImage(
        input.getText(),
        SettingsCodec.readProperties(input),
        SettingsCodec.readProperties(input),
        Arrays.stream(input.getLongs(2 * input.getCount(16))).boxed().toList());
  }
}
