package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A constraint of a table or a domain. Immutable.
 *
 * @param schema of the table or domain
 * @param kind the letter of {@code contype}
 * @param table null for one of a domain
 * @param domainOid 0 for one of a table
 * @param columns ordinals in the table
 * @param index the index that enforces it or that a foreign key refers to, or null
 * @param foreign the foreign key that it is, or null
 * @param referenced the table that a foreign key refers to, or null
 * @param check the check that it is, or null
 * @param trigger the constraint trigger that it is, or null
 * @param parentOid the constraint of a partitioned table that a partition has it from, or 0
 */
public record TableConstraint(
    long oid,
    String name,
    String schema,
    char kind,
    @Nullable TableDefinition table,
    long domainOid,
    List<Integer> columns,
    @Nullable TableIndex index,
    @Nullable ForeignKeyDefinition foreign,
    @Nullable TableDefinition referenced,
    @Nullable CheckDefinition check,
    @Nullable TriggerDefinition trigger,
    long parentOid) {
  public static final char PRIMARY_KEY = 'p';
  public static final char UNIQUE = 'u';
  public static final char FOREIGN_KEY = 'f';
  public static final char CHECK = 'c';
  public static final char EXCLUSION = 'x';
  public static final char TRIGGER = 't';

  public TableConstraint {
    columns = List.copyOf(columns);
  }

  /** Whether it is known to hold for all rows. */
  boolean isValid() {
    return foreign != null ? !foreign.notValid() : check == null || !check.notValid();
  }

  /** The condition of a check, else null. */
  public @Nullable String condition() {
    return check == null ? null : check.sql();
  }

  /** What its index says of it, if it is an exclusion constraint or a deferrable key; else null. */
  @Nullable IndexConstraint ofIndex() {
    return index == null ? null : index.constraint();
  }

  public boolean isDeferrable() {
    return foreign != null
        ? foreign.deferrable()
        : trigger != null
            ? trigger.traits().deferrable()
            : ofIndex() instanceof IndexConstraint own && own.deferrable();
  }

  public boolean isDeferred() {
    return foreign != null
        ? foreign.deferred()
        : trigger != null
            ? trigger.traits().deferred()
            : ofIndex() instanceof IndexConstraint own && own.deferred();
  }
}
