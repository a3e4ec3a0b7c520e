package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A role; one that may log in is a user.
 *
 * @param login whether sessions may begin as this role
 * @param superuser whether it passes every check
 * @param createRole whether it may make and change roles that are no superusers
 * @param password what {@link PasswordVerifier} made, or null when no password opens it
 * @param memberOf the roles whose privileges it has too
 * @param options null for {@link RoleOptions#NONE}
 * @param keepsOpen whether it leaves authentication off; see {@link AccessControl#needsLogin}
 */
public record RoleDefinition(
    String name,
    boolean login,
    boolean superuser,
    boolean createRole,
    @Nullable String password,
    List<Membership> memberOf,
    @NotSent @Nullable RoleOptions options,
    @NotSent boolean keepsOpen) {
  /**
   * Membership in a role.
   *
   * @param admin whether the member may make others members
   * @param noInherit whether the member has the role's privileges only after SET ROLE
   * @param noSet whether the member may not switch to the role
   */
  public record Membership(
      String role, boolean admin, @NotSent boolean noInherit, @NotSent boolean noSet) {
    /** A membership with the role's privileges and the right to switch to it. */
    public Membership(String role, boolean admin) {
      this(role, admin, false, false);
    }
  }

  public RoleDefinition {
    memberOf = List.copyOf(memberOf);
    options = RoleOptions.NONE.equals(options) ? null : options;
  }

  /** A role without options, which turns authentication on. */
  public RoleDefinition(
      String name,
      boolean login,
      boolean superuser,
      boolean createRole,
      @Nullable String password,
      List<Membership> memberOf) {
    this(name, login, superuser, createRole, password, memberOf, null, false);
  }

  /** Its options, never null. */
  public RoleOptions traits() {
    return options == null ? RoleOptions.NONE : options;
  }

  /** The same role with other memberships. */
  public RoleDefinition withMemberships(List<Membership> other) {
    return new RoleDefinition(
        name, login, superuser, createRole, password, other, options, keepsOpen);
  }

  /** The same role with other options. */
  public RoleDefinition with(RoleOptions other) {
    return new RoleDefinition(
        name, login, superuser, createRole, password, memberOf, other, keepsOpen);
  }

  /** The same role, which turns authentication on. */
  public RoleDefinition requiringLogin() {
    return new RoleDefinition(
        name, login, superuser, createRole, password, memberOf, options, false);
  }

  /** The same role without its verifier and its settings, which may be secrets, for display. */
  public RoleDefinition withoutPassword() {
    return new RoleDefinition(
        name,
        login,
        superuser,
        createRole,
        null,
        memberOf,
        traits().withSettings(List.of()),
        keepsOpen);
  }

  /** Without the verifier, which no message may show. */
  @Override
  public String toString() {
    return "role " + name;
  }

  /** The {@linkplain AccessControl#founder bootstrap superuser} under a name. */
  public static RoleDefinition founder(String name) {
    RoleOptions options =
        new RoleOptions(true, false, true, true, -1, null, List.of(), List.of(), true);
    return new RoleDefinition(name, true, true, true, null, List.of(), options, true);
  }

  /** A role that cannot log in and has no attributes. */
  public static RoleDefinition plain(String name) {
    return new RoleDefinition(name, false, false, false, null, List.of(), null, true);
  }
}
