package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rows about foreign servers, user mappings and foreign tables. None of them has a password. */
record ForeignRows(CatalogObjects objects) {
  private static final long WRAPPER_OID = 16_001;

  /** Options as PostgreSQL lists them; null for none. */
  static @Nullable List<String> listed(Map<String, String> options) {
    return options.isEmpty()
        ? null
        : options.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  private List<ForeignServer> shownServers() {
    return objects.catalog().servers().stream().map(ForeignServer::withoutSecrets).toList();
  }

  /** The wrapper is listed only beside a server, or pg_dump would write it into every dump. */
  void wrappers(CatalogRows rows) {
    if (objects.catalog().servers().isEmpty()) {
      return;
    }
    rows.add(
        "oid",
        WRAPPER_OID,
        "fdwname",
        ForeignServer.WRAPPER,
        "fdwowner",
        objects.principals().ownerOid(null));
  }

  void servers(CatalogRows rows) {
    for (ForeignServer server : shownServers()) {
      SecuredObject secured = SecuredObject.of(SecuredObject.Kind.SERVER, server.id());
      rows.add(
          "oid",
          ObjectIds.of(server.id()),
          "srvname",
          server.name(),
          "srvowner",
          objects.principals().ownerOid(secured),
          "srvfdw",
          WRAPPER_OID,
          "srvacl",
          AccessLists.of(objects, secured),
          "srvoptions",
          listed(server.options()));
    }
  }

  void tables(CatalogRows rows) {
    for (TableDefinition table : rows.wanted().tables()) {
      if (table.foreign() instanceof ForeignTable foreign) {
        rows.add(
            "ftrelid",
            ObjectIds.of(table.id()),
            "ftserver",
            ObjectIds.of(foreign.serverId()),
            "ftoptions",
            listed(foreign.options()));
      }
    }
  }

  /**
   * The rows of pg_user_mappings, or of the table below it. A user sees the options of no other
   * role.
   */
  void mappings(CatalogRows rows, ExecutionContext context, boolean ofView) {
    String user = context.user();
    for (ForeignServer server : shownServers()) {
      for (ForeignServer.UserMapping mapping : server.mappings()) {
        long role =
            objects.principals().roles().entrySet().stream()
                .filter(each -> each.getValue().name().equals(mapping.role()))
                .mapToLong(Map.Entry::getKey)
                .findAny()
                .orElse(0);
        boolean visible =
            !context.sessions().isNarrowed()
                && (mapping.role().equals(user)
                    || objects.catalog().access().isSuperuser(context.sessions().rightsOf(user)));
        List<String> options = visible ? listed(mapping.options()) : null;
        if (ofView) {
          rows.add(
              "umid",
              ObjectIds.of(mapping.id()),
              "srvid",
              ObjectIds.of(server.id()),
              "srvname",
              server.name(),
              "umuser",
              role,
              "usename",
              mapping.role(),
              "umoptions",
              options);
        } else {
          rows.add(
              "oid",
              ObjectIds.of(mapping.id()),
              "umuser",
              role,
              "umserver",
              ObjectIds.of(server.id()),
              "umoptions",
              options);
        }
      }
    }
  }
}
