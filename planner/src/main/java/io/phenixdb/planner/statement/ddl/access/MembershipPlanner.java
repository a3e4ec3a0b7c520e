package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.parser.access.MemberOption;
import io.phenixdb.parser.access.RoleClause;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleDefinition.Membership;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/**
 * Plans the changes of memberships in one statement. They need the admin option, CREATEROLE or a
 * superuser. Used once.
 */
final class MembershipPlanner {
  private final DdlScope scope;
  private final AccessControl access;
  private final SequencedMap<String, RoleDefinition> changed = new LinkedHashMap<>();

  MembershipPlanner(DdlScope scope) {
    this.scope = scope;
    this.access = scope.catalog().access();
  }

  /** Plans GRANT and REVOKE of roles. */
  List<CatalogChange> plan(GrantStatement.Clauses clauses) {
    for (SqlNode item : clauses.items()) {
      RoleDefinition group = administered(item);
      for (RoleDefinition member : members(clauses.roles())) {
        change(member, group, clauses.revoke(), clauses.memberOptions());
      }
    }
    return changes();
  }

  /** Plans a new role with its clauses IN ROLE, ROLE and ADMIN. */
  List<CatalogChange> create(RoleDefinition role, Map<RoleClause, SqlNode> clauses) {
    changed.put(role.name(), role);
    for (SqlNode group : list(clauses, RoleClause.IN_ROLE)) {
      change(role, administered(group), false, Map.of());
    }
    members(list(clauses, RoleClause.ROLE))
        .forEach(member -> change(member, role, false, Map.of()));
    members(list(clauses, RoleClause.ADMIN))
        .forEach(member -> change(member, role, false, Map.of(MemberOption.ADMIN, true)));
    return changes();
  }

  private static SqlNodeList list(Map<RoleClause, SqlNode> clauses, RoleClause clause) {
    return (SqlNodeList) clauses.getOrDefault(clause, SqlNodeList.EMPTY);
  }

  /** The bootstrap superuser has all privileges already. */
  private List<RoleDefinition> members(SqlNodeList names) {
    RoleNames roles = new RoleNames(scope);
    return names.stream()
        .filter(name -> !roles.ownerOrNobody(name).equals(AccessControl.NO_USER))
        .map(roles::stored)
        .toList();
  }

  private RoleDefinition administered(SqlNode name) {
    RoleDefinition group = new RoleNames(scope).role(name);
    if (access.predefined(group.name()) == PredefinedRole.DATABASE_OWNER) {
      throw StatementErrors.unsupported(
          name, "role " + group.name() + " cannot have explicit members", null);
    }
    String user = scope.context().user();
    if (!access.manages(user, group) && !access.administers(user, group.name())) {
      new AccessCheck(scope.context()).requireSuperuser("grant role " + group.name());
    }
    if (access.role(group.name()) == null) {
      changed.putFirst(group.name(), group);
    }
    return group;
  }

  private void change(
      RoleDefinition named,
      RoleDefinition group,
      boolean revoke,
      Map<MemberOption, Boolean> options) {
    RoleDefinition member = changed.getOrDefault(named.name(), named);
    Membership known =
        member.memberOf().stream()
            .filter(each -> each.role().equals(group.name()))
            .findAny()
            .orElse(null);
    List<Membership> memberships = new ArrayList<>(member.memberOf());
    memberships.remove(known);
    if (!revoke || (known != null && !options.isEmpty())) {
      Membership before =
          known != null
              ? known
              : new Membership(group.name(), false, member.traits().noInherit(), false);
      memberships.add(
          new Membership(
              group.name(),
              options.getOrDefault(MemberOption.ADMIN, before.admin()),
              !options.getOrDefault(MemberOption.INHERIT, !before.noInherit()),
              !options.getOrDefault(MemberOption.SET, !before.noSet())));
    }
    changed.put(member.name(), member.withMemberships(memberships));
  }

  private List<CatalogChange> changes() {
    return changed.values().stream().<CatalogChange>map(CatalogChange.PutRole::new).toList();
  }
}
