package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.parser.access.AlterRoleSetting;
import io.phenixdb.parser.access.DropRole;
import io.phenixdb.parser.access.RoleClause;
import io.phenixdb.parser.access.RoleOption;
import io.phenixdb.parser.access.RoleStatement;
import io.phenixdb.parser.statement.SetParameter;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.statement.ddl.session.SessionPlanner;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PasswordVerifier;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleOptions;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.error.SqlState;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

/** Plans CREATE, ALTER and DROP of roles. A password leaves here as its verifier. */
public final class RolePlanner {
  private static final SecureRandom RANDOM = new SecureRandom();

  private final DdlScope scope;
  private final AccessControl access;
  private final AccessCheck check;

  /** Plans with the catalog and the names of a statement. */
  public RolePlanner(DdlScope scope) {
    this.scope = scope;
    this.access = scope.catalog().access();
    this.check = new AccessCheck(scope.context());
  }

  /** Plans CREATE and ALTER ROLE. */
  public Command plan(RoleStatement statement) {
    RoleStatement.Clauses clauses = statement.clauses;
    if (!clauses.create()) {
      return put(statement.title(), changed(new RoleNames(scope).stored(clauses.name()), clauses));
    }
    String name = CatalogNames.last(clauses.name());
    if (access.role(name) != null) {
      String taken = "role \"" + name + "\" already exists";
      if (clauses.ifNotExists()) {
        return DdlScope.skipped(statement.title(), taken);
      }
      throw StatementErrors.at(clauses.name(), SqlState.DUPLICATE_OBJECT, taken);
    }
    if (name.isEmpty() || name.equals(AccessControl.PUBLIC) || !clauses.name().isSimple()) {
      throw StatementErrors.at(
          clauses.name(), SqlState.INVALID_NAME, "\"" + name + "\" cannot name a role");
    }
    RoleDefinition role =
        changed(new RoleDefinition(name, clauses.user(), false, false, null, List.of()), clauses);
    return DdlScope.changed(
        statement.title(), new MembershipPlanner(scope).create(role, clauses.values()));
  }

  /** Plans ALTER ROLE ... SET and RESET. Every role may change its own settings. */
  public Command plan(AlterRoleSetting statement) {
    RoleDefinition role = new RoleNames(scope).stored(statement.role);
    if (!role.name().equals(scope.context().user())) {
      requireRoleRight(role);
    }
    SessionFacts session = scope.context().session();
    String database =
        statement.database instanceof SqlIdentifier name
            ? session.databaseNamed(name.getSimple())
            : "";
    List<RoleOptions.Setting> settings = new ArrayList<>(role.traits().settings());
    if (statement.change instanceof SetParameter change) {
      String value = new SessionPlanner(scope).value(change);
      String name = session.setting(SessionPlanner.optionName(change.name), value);
      settings.removeIf(each -> each.database().equals(database) && each.name().equals(name));
      if (value != null) {
        settings.add(new RoleOptions.Setting(database, name, value));
      }
    } else {
      settings.removeIf(each -> each.database().equals(database));
    }
    return put(statement.title(), role.with(role.traits().withSettings(settings)));
  }

  private static Command put(String title, RoleDefinition role) {
    return DdlScope.changed(title, List.of(new CatalogChange.PutRole(role)));
  }

  private RoleDefinition changed(RoleDefinition before, RoleStatement.Clauses clauses) {
    requireRight(clauses, before);
    RoleOptions old = before.traits();
    RoleOptions options =
        new RoleOptions(
            option(clauses, RoleOption.CREATEDB, old.createDb()),
            !option(clauses, RoleOption.INHERIT, !old.noInherit()),
            option(clauses, RoleOption.REPLICATION, old.replication()),
            option(clauses, RoleOption.BYPASSRLS, old.bypassRls()),
            clauses.values().get(RoleClause.CONNECTION_LIMIT) instanceof SqlLiteral limit
                ? connectionLimit(limit)
                : old.connectionLimit(),
            clauses.values().get(RoleClause.VALID_UNTIL) instanceof SqlNode end
                ? new RoleOptions.Moment(scope.context().session().moment(text(end)))
                : old.validUntil(),
            old.settings(),
            old.createsSchemasIn(),
            old.founder() && option(clauses, RoleOption.SUPERUSER, true));
    boolean login = option(clauses, RoleOption.LOGIN, before.login());
    String password = password(clauses.values().get(RoleClause.PASSWORD), before);
    return new RoleDefinition(
        before.name(),
        login,
        option(clauses, RoleOption.SUPERUSER, before.superuser()),
        option(clauses, RoleOption.CREATEROLE, before.createRole()),
        password,
        before.memberOf(),
        options,
        !login || password == null);
  }

  private static int connectionLimit(SqlLiteral limit) {
    long value = limit.longValue(true);
    if (value < -1 || value > Integer.MAX_VALUE) {
      throw StatementErrors.at(
          limit,
          SqlState.INVALID_ARGUMENT,
          "invalid connection limit: " + value,
          "write -1 for no limit");
    }
    return (int) value;
  }

  /**
   * CREATEROLE passes on only the powers that its role has. Every role may change its own password.
   */
  private void requireRight(RoleStatement.Clauses clauses, RoleDefinition before) {
    if (!clauses.create()
        && before.name().equals(scope.context().user())
        && clauses.options().isEmpty()
        && Set.of(RoleClause.PASSWORD).containsAll(clauses.values().keySet())) {
      return;
    }
    requireRoleRight(before);
    if (option(clauses, RoleOption.SUPERUSER, false)) {
      check.requireSuperuser("make or change superusers");
    }
    RoleOptions own = access.optionsOf(scope.context().user());
    Map.of(
            RoleOption.CREATEDB,
            own.createDb(),
            RoleOption.REPLICATION,
            own.replication(),
            RoleOption.BYPASSRLS,
            own.bypassRls())
        .forEach((power, has) -> {
          if (!has && option(clauses, power, false)) {
            check.requireSuperuser("give a role " + power + " without having it");
          }
        });
  }

  private void requireRoleRight(RoleDefinition role) {
    if (access.isSuperuser(scope.context().user())
        || !access.manages(scope.context().user(), role)) {
      check.requireSuperuser(
          role.superuser() ? "make or change superusers" : "make or change roles");
    }
  }

  private static boolean option(
      RoleStatement.Clauses clauses, RoleOption option, boolean otherwise) {
    return clauses.options().getOrDefault(option, otherwise);
  }

  private static String text(SqlNode literal) {
    return Objects.requireNonNull(SqlLiteral.unchain(literal).getValueAs(String.class));
  }

  private @Nullable String password(@Nullable SqlNode literal, RoleDefinition before) {
    if (literal == null || SqlUtil.isNullLiteral(literal, false)) {
      return literal == null ? before.password() : null;
    }
    String password = text(literal);
    if (PasswordVerifier.ofScram(password) instanceof String hashed) {
      return hashed;
    }
    // SCRAM sends one salt before it is known whether the client has the password or a token.
    List<TokenDefinition> tokens = access.tokensOf(before.name());
    byte[] salt =
        tokens.isEmpty() ? PasswordVerifier.salt(RANDOM) : tokens.getFirst().scramVerifier().salt();
    return PasswordVerifier.isVerifier(password)
        ? password
        : PasswordVerifier.of(password, salt, RANDOM);
  }

  /** Plans DROP ROLE. */
  public Command drop(DropRole statement) {
    List<CatalogChange> changes = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (SqlNode node : statement.names) {
      SqlIdentifier name = (SqlIdentifier) node;
      String text = CatalogNames.last(name);
      if (statement.ifExists && access.role(text) == null) {
        skipped.add("role \"" + text + "\" does not exist");
        continue;
      }
      requireRoleRight(new RoleNames(scope).role(name));
      var _ = access.withoutRole(text); // Raises 2BP01.
      changes.add(new CatalogChange.DropRole(text));
    }
    return new Command.ChangeCatalog(statement.title(), changes, null).skipping(skipped);
  }
}
