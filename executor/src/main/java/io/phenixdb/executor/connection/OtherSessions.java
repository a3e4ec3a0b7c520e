package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.executor.session.ExportedSnapshots;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Implements the control of sessions by statements, such as cancellation and termination. */
final class OtherSessions implements SessionControl {
  private final SessionEnvironment environment;
  private final SessionGate gate;
  private final SessionResources resources;
  private final Identity identity;
  private final SessionRegistry registry;
  private final SessionServices services;
  private final TransactionScope transactions;

  OtherSessions(
      SessionEnvironment environment,
      SessionGate gate,
      SessionResources resources,
      SessionServices services,
      TransactionScope transactions) {
    this.services = services;
    this.transactions = transactions;
    this.environment = environment;
    this.gate = gate;
    this.identity = gate.token().identity();
    this.resources = resources;
    this.registry = services.registry();
  }

  @Override
  public long ownId() {
    return environment.sessionId();
  }

  @Override
  public @Nullable String login() {
    return identity.token() != null
        ? "oauth:" + identity.user()
        : services.engine().catalog().access().needsLogin()
                && !identity.trusted()
                && !identity.user().isEmpty()
            ? "scram-sha-256:" + identity.user()
            : null;
  }

  @Override
  public boolean isNarrowed() {
    return identity.limits().isNarrowed();
  }

  @Override
  public boolean isReadOnlyTransaction() {
    return transactions.readOnly();
  }

  @Override
  public void requireSideEffects(String action) {
    if (environment.options().valueOf(SettingDefinition.ENABLE_SIDE_EFFECTS).equals("off")) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: with enable_side_effects = off this session may not " + action);
    }
  }

  @Override
  public void refuseReadOnlyToken(String action) {
    requireSideEffects(action);
    if (identity.limits().isReadOnly()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a token that allows only SELECT cannot " + action);
    }
  }

  @Override
  public boolean cancel(long sessionId) {
    SessionInfo other = allowed(sessionId);
    if (other != null) {
      other.cancel();
    }
    return other != null;
  }

  @Override
  public boolean end(long sessionId) {
    SessionInfo other = allowed(sessionId);
    if (other != null) {
      // It waits for the session's statement, which may be the one that asks.
      Thread.ofVirtual()
          .name("phenix-end-session")
          .start(() -> other.end("the session was ended by user '" + identity.user() + "'"));
    }
    return other != null;
  }

  @Override
  public SessionChannels channels() {
    return resources.channels();
  }

  @Override
  public String change(String setting, @Nullable String value, boolean local) {
    requireSideEffects("change settings");
    String name = SettingDefinition.nameOf(setting);
    return gate.locked(() -> {
      environment.changes().set(name, value, local);
      services
          .engine()
          .journal()
          .audit("SETTING", identity.user(), SecretMasking.ofSetting("SET", name, value));
      return environment.options().valueOf(name);
    });
  }

  private @Nullable SessionInfo allowed(long sessionId) {
    requireSideEffects("cancel or end sessions");
    if (isNarrowed() && sessionId != environment.sessionId()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a narrowed token cannot cancel or end other sessions");
    }
    SessionInfo other =
        registry.ofDatabases().values().stream()
            .map(each -> each.session(sessionId))
            .filter(Objects::nonNull)
            .findAny()
            .orElse(null);
    if (other != null
        && !other.user().equals(identity.user())
        && !environment.roles().maySignal(other.user())) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "session "
              + sessionId
              + " is another user's: a superuser may cancel and end it, or that user");
    }
    return other;
  }

  @Override
  public List<Long> blockersOf(long sessionId) {
    SessionRegistry home =
        registry.ofDatabases().values().stream()
            .filter(each -> each.session(sessionId) != null)
            .findAny()
            .orElse(registry);
    return !isNarrowed() && home.locks().waits().get(sessionId) instanceof LockInfo wait
        ? wait.blockers()
        : List.of();
  }

  @Override
  public List<OpenCursor> cursors() {
    return transactions.cursors().describe();
  }

  @Override
  public List<Prepared> preparedStatements() {
    Map<String, Prepared> all = new TreeMap<>();
    environment.options().namedStatements().forEach(each -> all.put(each.name(), each));
    // EXECUTE of a statement of the protocol prepares it a second time.
    gate.status().protocolStatements().forEach(each -> all.put(each.name(), each));
    return List.copyOf(all.values());
  }

  @Override
  public @Nullable ClientSocket socket() {
    return gate.status().socket();
  }

  @Override
  public @Nullable String currentStatement() {
    return gate.running().list().stream()
        .max(Comparator.comparingLong(StatementActivity::startedMillis))
        .map(StatementActivity::sql)
        .orElse(null);
  }

  @Override
  public boolean exists(long sessionId) {
    return registry.ofDatabases().values().stream()
        .anyMatch(each -> each.session(sessionId) != null);
  }

  @Override
  public SessionLocks locks() {
    return resources.locks();
  }

  @Override
  public boolean hasServerSetting(String name) {
    return services.systemSetting(name) != null;
  }

  @Override
  public List<String> databases() {
    return services.databases().names();
  }

  @Override
  public StorageEngine engineOf(String database) {
    return services.databases().get(database).engine();
  }

  @Override
  public List<String> searchPath() {
    return environment.schemas().existing();
  }

  @Override
  public @Nullable Instant transactionStart() {
    return transactions.start();
  }

  @Override
  public Instant currentTime() {
    return services.clock().instant();
  }

  @Override
  public boolean mayRollBackBetween(int after, int upTo) {
    return transactions.mayRollBackBetween(after, upTo);
  }

  @Override
  public String exportSnapshot(Transaction transaction) {
    ExportedSnapshots snapshots = services.registry().snapshots();
    String id = snapshots.export(services.engine(), transaction);
    transactions.onEnd(() -> snapshots.release(id));
    return id;
  }

  @Override
  public String rightsOf(String user) {
    return environment.roles().rightsOf(user);
  }
}
