package io.phenixdb.storage.catalog.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The owner of an object and the privileges on it.
 *
 * @param owner {@link AccessControl#NO_USER} if it belongs to the superusers
 * @param grants each grantee, privilege and grantor once
 * @param restricted whether its {@link SecuredObject#publicPrivilege} was revoked
 * @param revoked the privileges that the owner lacks. It can still grant them, also to itself.
 */
public record AccessList(
    String owner, List<PrivilegeGrant> grants, boolean restricted, List<Privilege> revoked) {
  static final AccessList DEFAULT =
      new AccessList(AccessControl.NO_USER, List.of(), false, List.of());

  public AccessList {
    grants = List.copyOf(grants);
    revoked = List.copyOf(revoked);
  }

  /** With a privilege granted; a grant option that was there stays. */
  AccessList with(PrivilegeGrant grant) {
    Predicate<PrivilegeGrant> repeated =
        known -> known.isSameRight(grant) && known.grantor().equals(grant.grantor());
    if (grants.stream()
        .filter(repeated)
        .anyMatch(known -> known.grantable() || !grant.grantable())) {
      return this;
    }
    List<PrivilegeGrant> changed = new ArrayList<>(grants);
    changed.removeIf(repeated);
    changed.add(grant);
    return new AccessList(owner, changed, restricted && !isDefault(grant), revoked);
  }

  AccessList without(PrivilegeGrant taken) {
    List<PrivilegeGrant> changed = new ArrayList<>();
    for (PrivilegeGrant known : grants) {
      if (!known.isSameRight(taken)) {
        changed.add(known);
      } else if (taken.grantable()) {
        changed.add(known.withoutOption());
      }
    }
    return new AccessList(
        owner, changed, restricted || (isDefault(taken) && !taken.grantable()), revoked);
  }

  public AccessList movedTo(SecuredObject other) {
    return new AccessList(
        owner,
        grants.stream()
            .map(grant ->
                new PrivilegeGrant(
                    grant.grantee(), grant.privilege(), other, grant.grantable(), grant.grantor()))
            .toList(),
        restricted,
        revoked);
  }

  private static boolean isDefault(PrivilegeGrant grant) {
    return grant.grantee().equals(AccessControl.PUBLIC)
        && grant.privilege() == grant.object().publicPrivilege();
  }

  /** The owner, the grantees and the grantors. */
  Set<String> roles() {
    Set<String> names = new HashSet<>(List.of(owner));
    for (PrivilegeGrant grant : grants) {
      names.add(grant.grantee());
      names.add(grant.grantor());
    }
    names.remove(AccessControl.NO_USER);
    return names;
  }
}
