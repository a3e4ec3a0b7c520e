package io.phenixdb.storage.catalog;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A trigger: a function that runs for the changes of a table. Immutable.
 *
 * @param id unique among all catalog objects, never used again
 * @param name unique among the triggers of its table, which run in the order of their names
 * @param tableId id of its table or view
 * @param before whether it runs before a row is written, and may change it; for the rows of a view
 *     it runs instead of the change
 * @param columns names of the columns whose assignment makes an UPDATE one that it runs for; empty
 *     for any
 * @param condition what must be true of OLD and NEW, in SQL, or null
 * @param eachRow whether it runs for each row, not once for a statement
 * @param arguments what the function finds in TG_ARGV
 * @param options null for {@link Options#DEFAULT}; see {@link #traits}
 */
public record TriggerDefinition(
    long id,
    String name,
    long tableId,
    boolean before,
    List<Event> events,
    List<String> columns,
    @Nullable String condition,
    boolean eachRow,
    long functionId,
    List<String> arguments,
    @Nullable Options options) {
  public TriggerDefinition {
    events = List.copyOf(events);
    columns = List.copyOf(columns);
    arguments = List.copyOf(arguments);
    options = Options.DEFAULT.equals(options) ? null : options;
  }

  /**
   * The rarer properties of a trigger.
   *
   * @param oldTable the name under which its function reads all old rows, or null
   * @param newTable the same for the new rows
   * @param deferrable whether SET CONSTRAINTS may put it off until the commit
   * @param deferred whether it is put off unless SET CONSTRAINTS says otherwise
   * @param partitionId id of the view of the partition that it is for, or 0 for the whole table
   * @param disabledIn ids of the leaf partitions for whose rows it does not run; null for none
   * @param firing null if it runs unless {@code session_replication_role} is {@code replica}
   * @param builtIn its function, if the function id is 0
   * @param constraint null for a plain trigger, and for all triggers of earlier releases
   */
  public record Options(
      @Nullable String oldTable,
      @Nullable String newTable,
      boolean deferrable,
      boolean deferred,
      boolean disabled,
      long partitionId,
      @Nullable List<Long> disabledIn,
      @Nullable Firing firing,
      @Nullable BuiltIn builtIn,
      @Nullable Constraint constraint) {
    /** Those of a trigger that declares none. */
    public static final Options DEFAULT =
        new Options(null, null, false, false, false, 0, null, null, null, null);
  }

  /** What a constraint trigger declares: the id of the relation after FROM, or 0. */
  public record Constraint(long fromId) {}

  /** The word after ENABLE. */
  public enum Firing {
    ALWAYS,
    REPLICA
  }

  /** The trigger functions that no user has defined. */
  public enum BuiltIn {
    TSVECTOR_UPDATE_TRIGGER,
    TSVECTOR_UPDATE_TRIGGER_COLUMN,
    SUPPRESS_REDUNDANT_UPDATES_TRIGGER
  }

  /**
   * Whether it runs in a session, given whether its {@code session_replication_role} is replica.
   */
  public boolean fires(boolean replica) {
    Firing firing = traits().firing();
    return !traits().disabled()
        && (firing == Firing.ALWAYS || replica == (firing == Firing.REPLICA));
  }

  /** Its options. */
  public Options traits() {
    return options == null ? Options.DEFAULT : options;
  }

  /** Whether it is a constraint trigger. */
  public boolean isConstraint() {
    return traits().deferrable() || traits().constraint() != null;
  }

  /** The id of the relation after FROM, whose drop takes the trigger with it; or 0. */
  public long fromId() {
    return traits().constraint() instanceof Constraint own ? own.fromId() : 0;
  }

  /** The id of its table, or of the view of its partition. */
  public long relationId() {
    return traits().partitionId() == 0 ? tableId : traits().partitionId();
  }

  /** The same for another table, or for a partition of it. */
  public TriggerDefinition moved(long otherTableId, long partitionId) {
    Options old = traits();
    return copy(
        name,
        otherTableId,
        new Options(
            old.oldTable(),
            old.newTable(),
            old.deferrable(),
            old.deferred(),
            old.disabled(),
            partitionId,
            old.disabledIn(),
            old.firing(),
            old.builtIn(),
            old.constraint()));
  }

  private TriggerDefinition copy(String name, long tableId, @Nullable Options options) {
    return new TriggerDefinition(
        id,
        name,
        tableId,
        before,
        events,
        columns,
        condition,
        eachRow,
        functionId,
        arguments,
        options);
  }

  /** The same under another name. */
  public TriggerDefinition named(String other) {
    return copy(other, tableId, options);
  }

  /** The leaf partitions that it is switched off for, some of which may have been dropped. */
  public List<Long> disabledPartitions() {
    return Objects.requireNonNullElse(traits().disabledIn(), List.of());
  }

  /** The same, switched off, or switched on for all but some leaf partitions. */
  public TriggerDefinition disabled(
      boolean wanted, Collection<Long> partitions, @Nullable Firing firing) {
    Options old = traits();
    Options other =
        new Options(
            old.oldTable(),
            old.newTable(),
            old.deferrable(),
            old.deferred(),
            wanted,
            old.partitionId(),
            partitions.isEmpty() ? null : List.copyOf(partitions),
            firing,
            old.builtIn(),
            old.constraint());
    return copy(name, tableId, other);
  }

  /** The trigger with other columns and another condition. */
  public TriggerDefinition with(List<String> otherColumns, @Nullable String otherCondition) {
    return new TriggerDefinition(
        id,
        name,
        tableId,
        before,
        events,
        otherColumns,
        otherCondition,
        eachRow,
        functionId,
        arguments,
        options);
  }

  /** What happens to rows. */
  public enum Event {
    INSERT,
    UPDATE,
    DELETE,
    TRUNCATE
  }
}
