package io.phenixdb.storage.catalog.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * The privileges on the objects of one kind that a role will create.
 *
 * @param owner that role; {@link AccessControl#NO_USER} for the sessions without one
 * @param schema of the objects, or empty for all
 * @param kind {@code TABLE} includes views
 * @param restricted whether PUBLIC does not get its {@link SecuredObject#publicPrivilege}
 */
public record DefaultPrivileges(
    String owner, String schema, SecuredObject.Kind kind, List<Entry> grants, boolean restricted) {
  /** A privilege of a role or of PUBLIC. */
  public record Entry(String grantee, Privilege privilege, boolean grantable) {}

  public DefaultPrivileges {
    grants = List.copyOf(grants);
  }

  /** Whether it changes nothing, and so is not stored. */
  public boolean isEmpty() {
    return grants.isEmpty() && !restricted;
  }

  /** The same with other grants. */
  public DefaultPrivileges with(List<Entry> others, boolean restricts) {
    return new DefaultPrivileges(owner, schema, kind, others, restricts);
  }

  boolean isFor(String role, String inSchema, SecuredObject.Kind ofKind) {
    return owner.equals(role) && schema.equals(inSchema) && kind == ofKind;
  }

  /** The owner and the grantees that are roles. */
  public List<String> roles() {
    return Stream.concat(Stream.of(owner), grants.stream().map(Entry::grantee))
        .filter(role -> !role.equals(AccessControl.NO_USER) && !role.equals(AccessControl.PUBLIC))
        .distinct()
        .toList();
  }
}
