package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Row level security of one catalog version. A change makes a new object. Immutable and
 * thread-safe.
 */
public final class RowPolicies {
  /** No policy, in force nowhere. */
  public static final RowPolicies NONE =
      new RowPolicies(PersistentMap.empty(), PersistentMap.empty(), null);

  private final PersistentMap<Long, RowSecurity> tables;
  private final PersistentMap<Long, List<RowPolicy>> policies;
  private final @Nullable Consumer<Function<RowPolicies, ?>> observer;

  private RowPolicies(
      PersistentMap<Long, RowSecurity> tables,
      PersistentMap<Long, List<RowPolicy>> policies,
      @Nullable Consumer<Function<RowPolicies, ?>> observer) {
    this.tables = tables;
    this.policies = policies;
    this.observer = observer;
  }

  /** From the lists of a manifest. */
  public static RowPolicies of(List<RowSecurity> tables, List<RowPolicy> policies) {
    RowPolicies all = NONE;
    for (RowSecurity table : tables) {
      all = all.with(table);
    }
    for (RowPolicy policy : policies) {
      all = all.with(policy);
    }
    return all;
  }

  /** The policies of a table. */
  public List<RowPolicy> of(long tableId) {
    return read(all -> all.policies.getOrDefault(tableId, List.of()));
  }

  /** A copy that reports each lookup, so that it can be repeated on another version. */
  public RowPolicies observedBy(Consumer<Function<RowPolicies, ?>> lookups) {
    return new RowPolicies(
        tables, policies, observer == null ? lookups : observer.andThen(lookups));
  }

  private <T> T read(Function<RowPolicies, T> lookup) {
    if (observer != null) {
      observer.accept(lookup);
    }
    return lookup.apply(this);
  }

  /** The tables whose row level security is enabled or forced. */
  public List<RowSecurity> tables() {
    return read(all -> all.tables).valueList();
  }

  /** The policies of all tables. */
  public List<RowPolicy> policies() {
    return read(all -> all.policies).values().stream().flatMap(List::stream).toList();
  }

  /** Whether the policies of a table are in force. */
  public RowSecurity security(long tableId) {
    return read(all -> all.tables.getOrDefault(tableId, new RowSecurity(tableId, false, false)));
  }

  /** A policy of a table, or null. */
  public @Nullable RowPolicy policy(long tableId, String name) {
    for (RowPolicy policy : of(tableId)) {
      if (policy.name().equals(name)) {
        return policy;
      }
    }
    return null;
  }

  /** Whether a policy names a role. */
  public boolean mentions(String role) {
    return policies().stream().anyMatch(policy -> policy.roles().contains(role));
  }

  /** With the policies of a table in force, or not. */
  public RowPolicies with(RowSecurity security) {
    return new RowPolicies(
        tables.with(security.tableId(), security.enabled() || security.forced() ? security : null),
        policies,
        observer);
  }

  /** With a policy made, or replaced in its place. */
  public RowPolicies with(RowPolicy policy) {
    List<RowPolicy> changed = new ArrayList<>(of(policy.tableId()));
    RowPolicy known = policy(policy.tableId(), policy.name());
    if (known == null) {
      changed.add(policy);
    } else {
      changed.set(changed.indexOf(known), policy);
    }
    return new RowPolicies(tables, policies.with(policy.tableId(), List.copyOf(changed)), observer);
  }

  /**
   * Without a policy.
   *
   * @throws DatabaseException 42704 for an unknown name
   */
  public RowPolicies without(long tableId, String name) {
    RowPolicy known = policy(tableId, name);
    if (known == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "policy \"" + name + "\" does not exist");
    }
    return new RowPolicies(
        tables,
        policies.with(
            tableId, of(tableId).stream().filter(policy -> !policy.equals(known)).toList()),
        observer);
  }

  /** Without what was said of a table that is gone. */
  public RowPolicies without(long tableId) {
    return new RowPolicies(tables.without(tableId), policies.without(tableId), observer);
  }

  /** The tables whose policies differ from those of another version. */
  public List<PersistentMap.Change<Long, List<RowPolicy>>> changesSince(RowPolicies earlier) {
    return read(all -> all.policies).changesSince(earlier.policies);
  }
}
