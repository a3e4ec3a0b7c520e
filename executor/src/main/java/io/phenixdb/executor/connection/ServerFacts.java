package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.setting.ReportedSetting;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.storage.engine.StorageEngine;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The values of the {@link ReportedSetting}s for a session.
 *
 * @param privileged whether its role may read all settings
 */
record ServerFacts(SessionServices services, @Nullable ClientSocket socket, boolean privileged) {
  String value(ReportedSetting setting) {
    StorageEngine engine = services.engine();
    return switch (setting) {
      case DATA_DIRECTORY ->
          privileged && engine.directory() instanceof Path directory
              ? directory.toAbsolutePath().toString()
              : "";
      case FSYNC -> onOff(engine.directory() != null);
      case IN_HOT_STANDBY -> onOff(!engine.members().isEmpty() && !engine.mayWrite());
      case LISTEN_ADDRESSES ->
          services.systemSetting("host") instanceof SystemSetting host ? host.current().get() : "";
      case SSL -> onOff(socket != null && socket.offersTls());
      case WAL_LEVEL -> engine.journal().feeding() ? "logical" : "replica";
    };
  }

  private static String onOff(boolean on) {
    return on ? "on" : "off";
  }
}
