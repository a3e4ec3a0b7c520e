package io.phenixdb.storage.catalog.access;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A policy of row level security: which rows of a table some roles may reach with some commands.
 *
 * @param name unique for its table
 * @param permissive whether it adds rows to those of other policies, rather than taking rows away
 * @param roles whom it concerns; may hold {@link AccessControl#PUBLIC}
 * @param using canonical text of the condition on rows that exist, or null for none
 * @param check canonical text of the condition on rows that are written, or null to use {@code
 *     using}
 */
public record RowPolicy(
    long tableId,
    String name,
    boolean permissive,
    Command command,
    List<String> roles,
    @Nullable String using,
    @Nullable String check) {
  public RowPolicy {
    roles = List.copyOf(roles);
  }

  /** What a policy is for. Its names are stored in the log and the manifest. */
  public enum Command {
    /** Every command. */
    ALL,
    /** Reading, also by the other commands. */
    SELECT,
    /** Adding rows. */
    INSERT,
    /** Changing rows. */
    UPDATE,
    /** Removing rows. */
    DELETE
  }

  /** Whether it concerns a user who has these roles, and a command. */
  public boolean concerns(Set<String> names, Command wanted) {
    return (command == Command.ALL || command == wanted)
        && roles.stream()
            .anyMatch(role -> role.equals(AccessControl.PUBLIC) || names.contains(role));
  }

  /** The condition on rows that are written. */
  public @Nullable String written() {
    return check != null ? check : using;
  }

  /** The same for other roles. */
  public RowPolicy withRoles(List<String> others) {
    return new RowPolicy(tableId, name, permissive, command, others, using, check);
  }
}
