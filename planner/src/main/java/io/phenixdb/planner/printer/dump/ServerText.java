package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.storage.catalog.ForeignServer;
import java.util.ArrayList;
import java.util.List;

/** The statements that create a foreign server and its user mappings, without their passwords. */
final class ServerText {
  private final ForeignServer server;
  private final boolean hasSecrets;

  ServerText(ForeignServer original) {
    this.server = original.withoutSecrets();
    this.hasSecrets = !server.equals(original);
  }

  String creation() {
    return "CREATE SERVER "
        + Identifiers.text(server.name())
        + " FOREIGN DATA WRAPPER "
        + ForeignServer.WRAPPER
        + ForeignOptions.text(server.options());
  }

  /** They need their roles, so they come late in a dump. */
  List<DumpStep> mappings() {
    List<DumpStep> steps = new ArrayList<>();
    for (ForeignServer.UserMapping mapping : server.mappings()) {
      steps.add(
          DumpStep.of(
              "CREATE USER MAPPING FOR "
                  + Identifiers.text(mapping.role())
                  + " SERVER "
                  + Identifiers.text(server.name())
                  + ForeignOptions.text(mapping.options())));
    }
    if (hasSecrets) {
      steps.add(DumpStep.warning("the passwords for " + server + " are left out"));
    }
    return steps;
  }
}
