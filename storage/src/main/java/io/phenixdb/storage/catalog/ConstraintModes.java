package io.phenixdb.storage.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The modes that SET CONSTRAINTS has given to deferrable constraints in a transaction. Immutable.
 *
 * @param all whether those that are not named are deferred; null where each is as it was declared
 * @param named whether each of some is deferred, by its schema and name
 */
public record ConstraintModes(@Nullable Boolean all, Map<QualifiedName, Boolean> named) {
  /** The modes at the start of a transaction. */
  public static final ConstraintModes DECLARED = new ConstraintModes(null, Map.of());

  public ConstraintModes {
    named = Map.copyOf(named);
  }

  /** The modes after SET CONSTRAINTS with some names, or with ALL for none. */
  public ConstraintModes with(List<QualifiedName> names, boolean deferred) {
    if (names.isEmpty()) {
      return new ConstraintModes(deferred, Map.of());
    }
    Map<QualifiedName, Boolean> more = new HashMap<>(named);
    names.forEach(name -> more.put(name, deferred));
    return new ConstraintModes(all, more);
  }

  /** Whether a deferrable constraint of a table is deferred. */
  public boolean defers(TableDefinition table, String constraint, boolean initially) {
    return named.getOrDefault(
        new QualifiedName(table.name().schema(), constraint), all == null ? initially : all);
  }
}
