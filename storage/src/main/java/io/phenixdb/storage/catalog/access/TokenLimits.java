package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The restrictions that a token places on its role. Immutable.
 *
 * @param tables the tables, views and sequences that statements may name; empty for all
 * @param actions the privileges that statements may use on them; empty for all
 * @param settings application settings whose values the session cannot change
 * @param rate statements a second; 0 for any number
 */
public record TokenLimits(
    List<Relation> tables, List<Privilege> actions, Map<String, String> settings, int rate) {
  /** The limits of a token that has all privileges of its role. */
  public static final TokenLimits NONE = new TokenLimits(List.of(), List.of(), Map.of(), 0);

  /** The name of a table, view or sequence. */
  public record Relation(String schema, String name) {
    @Override
    public String toString() {
      return schema + "." + name;
    }
  }

  public TokenLimits {
    tables = tables.stream().distinct().sorted(Comparator.comparing(Relation::toString)).toList();
    actions = actions.stream().distinct().sorted().toList();
    settings = Map.copyOf(settings);
  }

  /** Whether there is any limit. */
  public boolean isNarrowed() {
    return !equals(NONE);
  }

  /** Whether SELECT is the only action. */
  public boolean isReadOnly() {
    return actions.size() == 1 && actions.getFirst() == Privilege.SELECT;
  }

  /** Whether an action is allowed on a table or view. */
  public boolean allows(Privilege action, String schema, String name) {
    return (actions.isEmpty() || actions.contains(action))
        && (tables.isEmpty() || tables.contains(new Relation(schema, name)));
  }

  /**
   * The limits of a derived token, which inherits each limit that it does not state.
   *
   * @throws DatabaseException 42501 if a stated limit is wider than this one
   */
  public TokenLimits narrowedTo(TokenLimits wanted) {
    Map<String, String> pinned = new HashMap<>(wanted.settings);
    settings.forEach((name, value) -> {
      String stated = pinned.put(name, value);
      requireNarrower(stated == null || stated.equals(value), "another value of " + name);
    });
    requireNarrower(tables.isEmpty() || tables.containsAll(wanted.tables), "more tables");
    requireNarrower(actions.isEmpty() || actions.containsAll(wanted.actions), "more actions");
    requireNarrower(rate == 0 || wanted.rate <= rate, "a higher rate");
    return new TokenLimits(
        wanted.tables.isEmpty() ? tables : wanted.tables,
        wanted.actions.isEmpty() ? actions : wanted.actions,
        pinned,
        wanted.rate == 0 ? rate : wanted.rate);
  }

  private static void requireNarrower(boolean narrower, String what) {
    if (!narrower) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a token cannot create a token with " + what);
    }
  }
}
