package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleOptions;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The roles of a version of the catalog with their OIDs. Immutable. */
final class Principals {
  /**
   * The owner of objects that belong to no role, which stands for the user who opened the database.
   */
  static final String FOUNDER = AccessCheck.FOUNDER;

  private static final long FOUNDER_OID = 10;

  private final AccessControl access;
  private final Map<String, Long> oids;
  private final Map<Long, RoleDefinition> roles;

  /** The roles of a version. Their OIDs are shared with another version that has the same roles. */
  Principals(AccessControl access, @Nullable Principals other) {
    this.access = access;
    if (other != null && other.access.roles().equals(access.roles())) {
      this.oids = other.oids;
      this.roles = other.roles;
      return;
    }
    this.oids = new HashMap<>();
    this.roles = new LinkedHashMap<>();
    if (access.role(FOUNDER) == null) {
      add(
          FOUNDER_OID,
          new RoleDefinition(FOUNDER, true, true, true, null, List.of())
              .with(new RoleOptions(true, false, true, true, -1, null, List.of(), List.of())));
    }
    for (PredefinedRole role : PredefinedRole.values()) {
      if (access.predefined(role.roleName()) != null) {
        add(role.oid(), Objects.requireNonNull(access.role(role.roleName())));
      }
    }
    NamedIds ids = new NamedIds();
    List<RoleDefinition> sorted = new ArrayList<>(access.roles());
    sorted.sort(Comparator.comparing(RoleDefinition::name));
    for (RoleDefinition role : sorted) {
      add(role.name().equals(FOUNDER) ? FOUNDER_OID : ids.of(0, role.name()), role);
    }
  }

  private void add(long oid, RoleDefinition role) {
    oids.put(role.name(), oid);
    roles.put(oid, role);
  }

  /** All roles by OID. */
  Map<Long, RoleDefinition> roles() {
    return roles;
  }

  /** The OID of a role; null for an unknown one, 0 for PUBLIC. */
  @Nullable Long oid(String role) {
    return role.equals(AccessControl.PUBLIC) ? Long.valueOf(0) : oids.get(role);
  }

  /** The owner of an object. */
  String owner(@Nullable SecuredObject object) {
    String owner = object == null ? AccessControl.NO_USER : access.owner(object);
    return owner.equals(AccessControl.NO_USER) ? FOUNDER : owner;
  }

  /** The OID of the owner of an object. */
  long ownerOid(@Nullable SecuredObject object) {
    return oids.getOrDefault(owner(object), FOUNDER_OID);
  }
}
