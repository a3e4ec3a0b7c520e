package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import java.util.List;
import java.util.stream.Stream;

/** Finds the roles that a database cannot do without. Stateless. */
public final class UsedRoles {
  private UsedRoles() {}

  /** Its owners, grantees and grantors, and the roles of its policies and user mappings. */
  public static List<String> of(Catalog catalog) {
    return of(catalog.access(), catalog.rowPolicies(), catalog.servers());
  }

  static List<String> of(AccessControl access, RowPolicies policies, List<ForeignServer> servers) {
    return Stream.of(
            access.usedRoles(),
            policies.policies().stream().flatMap(policy -> policy.roles().stream()),
            servers.stream()
                .flatMap(server -> server.mappings().stream())
                .map(ForeignServer.UserMapping::role))
        .flatMap(names -> names)
        .filter(name -> access.role(name) != null && access.predefined(name) == null)
        .distinct()
        .toList();
  }
}
