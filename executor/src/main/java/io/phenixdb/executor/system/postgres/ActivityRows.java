package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.engine.LockInfo;
import java.math.BigDecimal;
import java.security.cert.X509Certificate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Catalog rows about sessions. Users see the activity of their own sessions only. */
final class ActivityRows {
  private static final String HIDDEN = "<insufficient privilege>";

  private final CatalogObjects objects;
  private final SessionRegistry sessions;
  private final ExecutionContext context;

  ActivityRows(CatalogObjects objects, SessionRegistry sessions, ExecutionContext context) {
    this.objects = objects;
    this.sessions = sessions;
    this.context = context;
  }

  void activity(CatalogRows rows) {
    sessions.ofDatabases().forEach((database, registry) -> activity(rows, database, registry));
  }

  private void activity(CatalogRows rows, String database, SessionRegistry registry) {
    Map<Long, LockInfo> waits = registry.locks().waits();
    for (SessionInfo session : registry.sessions()) {
      StatementActivity running = session.running().stream().findFirst().orElse(null);
      boolean shown = isShown(session);
      LockInfo wait = shown ? waits.get(session.id()) : null;
      StatementActivity latest = running == null ? session.lastStatement() : running;
      ClientSocket socket = shown ? session.socket() : null;
      rows.add(
          "client_addr",
          socket == null ? null : ClientSocket.inet(socket.client()),
          "client_port",
          socket == null ? null : Integer.valueOf(socket.client().getPort()),
          "leader_pid",
          null,
          "state_change",
          shown
              ? micros(running == null ? session.idleSinceMillis() : running.startedMillis())
              : null,
          "datid",
          ServerRows.databaseOid(database, context),
          "datname",
          database,
          "pid",
          session.id(),
          "usesysid",
          objects.principals().oid(session.user()),
          "usename",
          context.roleName(session.user()),
          "application_name",
          session.applicationName(),
          "backend_start",
          shown ? micros(session.connectedMillis()) : null,
          "xact_start",
          shown
              ? micros(
                  running != null && !session.inTransaction()
                      ? running.startedMillis()
                      : session.transactionMillis())
              : null,
          "query_start",
          shown && latest != null ? micros(latest.startedMillis()) : null,
          "wait_event_type",
          wait == null ? null : "Lock",
          "wait_event",
          wait == null ? null : LockRows.type(wait),
          "state",
          shown ? state(session, running) : null,
          "query",
          !shown ? HIDDEN : latest == null ? "" : latest.sql(),
          "backend_type",
          "client backend");
    }
  }

  /** The encryption of the connections to the PostgreSQL port. */
  void tls(CatalogRows rows) {
    for (SessionRegistry registry : sessions.ofDatabases().values()) {
      for (SessionInfo session : registry.sessions()) {
        if (isShown(session) && session.socket() instanceof ClientSocket socket) {
          tls(rows, session.id(), socket.tls());
        }
      }
    }
  }

  private static void tls(CatalogRows rows, long pid, ClientSocket.@Nullable Tls tls) {
    X509Certificate client = tls == null ? null : tls.certificate();
    rows.add(
        "pid", pid,
        "ssl", tls != null,
        "version", tls == null ? null : tls.protocol(),
        "cipher", tls == null ? null : tls.cipher(),
        "bits", tls == null ? null : keyBits(tls.cipher()),
        "client_dn", client == null ? null : client.getSubjectX500Principal().getName(),
        "client_serial",
            client == null ? null : Numerics.encode(new BigDecimal(client.getSerialNumber())),
        "issuer_dn", client == null ? null : client.getIssuerX500Principal().getName());
  }

  private static @Nullable Integer keyBits(String cipher) {
    if (cipher.contains("AES_256") || cipher.contains("CHACHA20")) {
      return 256;
    }
    return cipher.contains("AES_128") ? Integer.valueOf(128) : null;
  }

  /** No session logs in through GSSAPI. */
  void gssapi(CatalogRows rows) {
    sessions.ofDatabases().values().stream()
        .flatMap(registry -> registry.sessions().stream())
        .forEach(session -> rows.add("pid", session.id()));
  }

  /** The indexes that sessions of this database are building. */
  void indexBuilds(CatalogRows rows) {
    for (SessionInfo session : sessions.sessions()) {
      for (StatementActivity running : session.running()) {
        if (isShown(session)
            && running.indexBuild() instanceof StatementActivity.IndexBuild build) {
          rows.add(
              "pid",
              session.id(),
              "datid",
              ServerRows.databaseOid(context.catalogName(), context),
              "datname",
              context.catalogName(),
              "relid",
              ObjectIds.of(build.tableId()),
              "index_relid",
              ObjectIds.of(build.indexId()),
              "command",
              "CREATE INDEX",
              "phase",
              running.rowsTotal() < 0 ? "initializing" : "building index",
              "tuples_total",
              Math.max(0, running.rowsTotal()),
              "tuples_done",
              running.rowsDone());
        }
      }
    }
  }

  private boolean isShown(SessionInfo session) {
    if (context.sessions().isNarrowed()) {
      return session.id() == context.sessions().ownId();
    }
    return session.user().equals(context.user())
        || objects
            .catalog()
            .access()
            .actsAs(context.sessions().rightsOf(context.user()), PredefinedRole.READ_ALL_STATS);
  }

  private static String state(SessionInfo session, @Nullable StatementActivity running) {
    return running != null ? "active" : session.inTransaction() ? "idle in transaction" : "idle";
  }

  private static @Nullable Long micros(long millis) {
    return millis == 0 ? null : Long.valueOf(millis * 1000);
  }
}
