package io.phenixdb.executor.session.group;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks on the roles that the databases of a server share. Thread-safe.
 *
 * <ul>
 *   <li>One transaction of the server changes roles at a time.
 *   <li>A role is not changed while a transaction of another database grants to it or otherwise
 *       uses it. Within one database, the locks of the engine ensure that.
 * </ul>
 *
 * <p>An engine finds deadlocks only among its own locks, so a wait here has a time limit.
 */
final class RoleLocks {
  private final BooleanSupplier hasSeveralDatabases;
  private final Duration patience;

  // Guarded by this.
  private final Map<Owner, Held> owners = new HashMap<>();
  private CompletableFuture<Void> released = new CompletableFuture<>();

  /** A session of a database. */
  record Owner(String database, long sessionId) {}

  /** The roles that some catalog changes create, alter or drop, and those that they refer to. */
  record Request(List<String> changed, List<String> used) {
    static Request of(List<CatalogChange> changes) {
      List<String> changed = new ArrayList<>();
      List<String> used = new ArrayList<>();
      for (CatalogChange change : changes) {
        switch (change) {
          case CatalogChange.PutRole(RoleDefinition role) -> {
            changed.add(role.name());
            role.memberOf().forEach(membership -> used.add(membership.role()));
          }
          case CatalogChange.DropRole(String name) -> changed.add(name);
          case CatalogChange.GrantPrivilege(var grant) ->
              used.addAll(List.of(grant.grantee(), grant.grantor()));
          case CatalogChange.RevokePrivilege(var grant) -> used.add(grant.grantee());
          case CatalogChange.SetOwner(var owner) -> used.add(owner.owner());
          case CatalogChange.PutDefaultPrivileges(var defaults) -> used.addAll(defaults.roles());
          case CatalogChange.PutPolicy(var policy) -> used.addAll(policy.roles());
          case CatalogChange.PutToken(var token) -> used.add(token.role());
          case CatalogChange.PutServer(var server) ->
              server.mappings().forEach(mapping -> used.add(mapping.role()));
          default -> {}
        }
      }
      return new Request(changed, used);
    }

    boolean isEmpty() {
      return changed.isEmpty() && used.isEmpty();
    }
  }

  /** How often an owner holds each role. */
  private record Held(Map<String, Integer> changed, Map<String, Integer> used) {
    void add(Request request, int count) {
      add(changed, request.changed(), count);
      add(used, request.used(), count);
    }

    private static void add(Map<String, Integer> counts, List<String> roles, int count) {
      roles.forEach(role -> counts.merge(role, count, (a, b) -> a + b == 0 ? null : a + b));
    }
  }

  RoleLocks(BooleanSupplier hasSeveralDatabases, Duration patience) {
    this.hasSeveralDatabases = hasSeveralDatabases;
    this.patience = patience;
  }

  /**
   * Takes the locks of a request, which the caller must {@link #release}.
   *
   * @throws DatabaseException 55P03 when the time limit has passed
   */
  void take(Owner owner, Request request, LockWait wait) {
    long deadlineNanos = System.nanoTime() + patience.toNanos();
    while (tryTake(owner, request, deadlineNanos) instanceof CompletableFuture<Void> next) {
      wait.await(
          next.copy()
              .completeOnTimeout(null, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
    }
  }

  /** Returns null on success, and otherwise what completes at the next release. */
  private synchronized @Nullable CompletableFuture<Void> tryTake(
      Owner owner, Request request, long deadlineNanos) {
    for (Map.Entry<Owner, Held> other : owners.entrySet()) {
      if (conflicts(owner, request, other.getKey(), other.getValue())) {
        if (System.nanoTime() - deadlineNanos < 0) {
          return released;
        }
        throw new DatabaseException(
            SqlState.LOCK_NOT_AVAILABLE,
            "the statement waited %s s for roles that a transaction in database %s changes or uses; run it again when that has ended"
                .formatted(patience.toSeconds(), other.getKey().database()));
      }
    }
    owners.computeIfAbsent(owner, _ -> new Held(new HashMap<>(), new HashMap<>())).add(request, 1);
    return null;
  }

  private boolean conflicts(Owner owner, Request request, Owner other, Held held) {
    boolean bothChange = !request.changed().isEmpty() && !held.changed().isEmpty();
    if (owner.database().equals(other.database())) {
      return bothChange && !owner.equals(other) && hasSeveralDatabases.getAsBoolean();
    }
    return bothChange
        || request.changed().stream().anyMatch(held.used()::containsKey)
        || request.used().stream().anyMatch(held.changed()::containsKey);
  }

  /** Whether any transaction has locked roles for a change. */
  synchronized boolean isChanging() {
    return owners.values().stream().anyMatch(held -> !held.changed().isEmpty());
  }

  synchronized void release(Owner owner, Request request) {
    owners.computeIfPresent(
        owner,
        (_, held) -> {
          held.add(request, -1);
          return held.changed().isEmpty() && held.used().isEmpty() ? null : held;
        });
    released.complete(null);
    released = new CompletableFuture<>();
  }
}
