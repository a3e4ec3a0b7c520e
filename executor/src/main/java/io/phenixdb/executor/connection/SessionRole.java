package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.Identity;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The user of a session and the role in whose name its statements run. Confined to the session, but
 * for {@link #current}.
 */
final class SessionRole {
  private final String login;

  /** The login user, or whom SET SESSION AUTHORIZATION has named. */
  private String user;

  private final boolean hasToken;
  private final StatementPreparer preparer;
  private final Supplier<Catalog> catalog;
  private final Runnable onChange;
  private volatile String current;

  /** The role outside of SECURITY DEFINER functions. */
  private String chosen;

  /** Whether a SECURITY DEFINER function runs. */
  private boolean acting;

  SessionRole(
      Identity identity, StatementPreparer preparer, Supplier<Catalog> catalog, Runnable onChange) {
    this.login = identity.user();
    this.user = login;
    this.hasToken = identity.token() != null;
    this.current = user;
    this.chosen = user;
    this.preparer = preparer;
    this.catalog = catalog;
    this.onChange = onChange;
  }

  String current() {
    return current;
  }

  /** Whether the current role passes every check. */
  boolean isSuperuser() {
    return isSuperuser(current);
  }

  /** Whether the current role may cancel and end the sessions of a user. */
  boolean maySignal(String other) {
    AccessControl access = catalog.get().access();
    return isSuperuser()
        || (access.actsAs(current, PredefinedRole.SIGNAL_BACKEND)
            && access.role(other) != null
            && !access.isSuperuser(other));
  }

  private boolean isSuperuser(String name) {
    Catalog now = catalog.get();
    return now.access().isSuperuser(preparer.rightsOf(name, now));
  }

  String user() {
    return user;
  }

  /** Checks SET SESSION AUTHORIZATION; the empty name stands for the login user. */
  void requireMayAuthorize(String name) {
    boolean other = !name.isEmpty() && !name.equals(login);
    requireMayChange(other ? name : null);
    if (other && !isSuperuser(login)) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: only a superuser may set the session authorization");
    }
  }

  /** Changes the session's user, but not its role; the empty name stands for the login user. */
  void authorize(String name) {
    user = name.isEmpty() ? login : kept(name);
  }

  private void requireMayChange(@Nullable String name) {
    if (acting) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a SECURITY DEFINER function cannot set the role");
    }
    if (hasToken && name != null && !name.equals(login)) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: a session with a token cannot change its role");
    }
    if (name != null
        && !name.equals(login)
        && !isUnstoredFounder(name)
        && catalog.get().access().role(name) == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist");
    }
  }

  private boolean isUnstoredFounder(String name) {
    return name.equals(AccessControl.NO_USER)
        || (name.equals(AccessControl.FOUNDER) && catalog.get().access().role(name) == null);
  }

  /** The name that the session keeps for a role. */
  private String kept(String name) {
    return !name.equals(login) && isUnstoredFounder(name) ? AccessControl.NO_USER : name;
  }

  /** The name that SQL shows for a role of the session. */
  String shown(String name) {
    return name.equals(AccessControl.NO_USER) ? catalog.get().access().founder() : name;
  }

  /** SET ROLE; null returns to the user. */
  void set(@Nullable String name) {
    requireMayChange(name);
    String wanted = name == null ? user : kept(name);
    if (name != null
        && !isSuperuser(user)
        && !catalog.get().access().withSettable(user).contains(wanted)) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: user " + user + " is no member of role " + name);
    }
    choose(wanted);
  }

  /** Returns what restores the role of now, even if it has been dropped or revoked by then. */
  Runnable restorer() {
    String before = chosen;
    return () -> choose(before);
  }

  private void choose(String name) {
    chosen = name;
    if (!acting) {
      current = name;
    }
    preparer.actAs(current);
    onChange.run();
  }

  /** Runs statements in the name of a function's owner; returns what ends that. */
  Runnable actAs(String owner) {
    String before = current;
    boolean wasActing = acting;
    act(owner, true);
    return () -> act(wasActing ? before : chosen, wasActing);
  }

  private void act(String name, boolean ofDefiner) {
    current = name;
    acting = ofDefiner;
    preparer.actAs(name);
    onChange.run();
  }

  String rightsOf(String name) {
    return preparer.rightsOf(name, catalog.get());
  }
}
