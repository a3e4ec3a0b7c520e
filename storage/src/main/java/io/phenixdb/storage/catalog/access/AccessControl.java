package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Roles, grants and owners of one catalog version, and the decisions that follow from them. A
 * change makes a new object. Immutable and thread-safe; a decision is made when a statement is
 * planned, not when it runs.
 *
 * <p>While a database has no role at all, everybody but the predefined roles may do everything. The
 * session without a user, which only the process that opened the database can have, is always a
 * superuser.
 */
public final class AccessControl {
  /** The grantee that stands for every role. */
  public static final String PUBLIC = "public";

  /** The user of a session that gave none. */
  public static final String NO_USER = "";

  /** The name of the {@linkplain #founder bootstrap superuser} until another one is stored. */
  public static final String FOUNDER = "phenix";

  /** The grant that a new database has without listing it: everybody may use the default schema. */
  public static final PrivilegeGrant DEFAULT_USAGE =
      new PrivilegeGrant(
          PUBLIC,
          Privilege.USAGE,
          SecuredObject.schema(SecuredObject.DEFAULT_SCHEMA),
          false,
          NO_USER);

  /** No role: everything is allowed. */
  public static final AccessControl OPEN =
      new AccessControl(
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          List.of(),
          List.of(),
          null);

  private final PersistentMap<String, RoleDefinition> roles;
  private final PersistentMap<SecuredObject, AccessList> lists;

  /** The objects that a role owns, or on which it is a grantee or a grantor. */
  private final PersistentMap<String, PersistentMap<SecuredObject, SecuredObject>> byRole;

  private final List<TokenDefinition> tokens;
  private final List<DefaultPrivileges> defaults;
  private final @Nullable Consumer<Function<AccessControl, ?>> observer;

  private AccessControl(
      PersistentMap<String, RoleDefinition> roles,
      PersistentMap<SecuredObject, AccessList> lists,
      PersistentMap<String, PersistentMap<SecuredObject, SecuredObject>> byRole,
      List<TokenDefinition> tokens,
      List<DefaultPrivileges> defaults,
      @Nullable Consumer<Function<AccessControl, ?>> observer) {
    this.defaults = List.copyOf(defaults);
    this.roles = roles;
    this.lists = lists;
    this.byRole = byRole;
    this.tokens = List.copyOf(tokens);
    this.observer = observer;
  }

  /** Roles without any grants. */
  public static AccessControl of(List<RoleDefinition> roles) {
    return of(roles, List.of(), List.of(), List.of(), List.of());
  }

  /** From the lists of a manifest. */
  public static AccessControl of(
      List<RoleDefinition> roles,
      List<PrivilegeGrant> grants,
      List<ObjectOwner> owners,
      List<TokenDefinition> tokens,
      List<SecuredObject> restricted) {
    PersistentMap<String, RoleDefinition> byName = PersistentMap.empty();
    for (RoleDefinition role : roles) {
      byName = byName.with(role.name(), role);
    }
    AccessControl all = new AccessControl(byName, OPEN.lists, OPEN.byRole, tokens, List.of(), null);
    for (ObjectOwner owner : owners) {
      all = all.ownedBy(owner);
    }
    for (var group :
        grants.stream().collect(Collectors.groupingBy(PrivilegeGrant::object)).entrySet()) {
      AccessList list = all.on(group.getKey());
      for (PrivilegeGrant grant : group.getValue()) {
        list = list.with(grant);
      }
      all = all.with(group.getKey(), list);
    }
    for (SecuredObject object : restricted) {
      all = all.withRestriction(object, true);
    }
    return all;
  }

  /** A copy that reports each lookup, so that it can be repeated on another version. */
  public AccessControl observedBy(Consumer<Function<AccessControl, ?>> lookups) {
    return new AccessControl(
        roles,
        lists,
        byRole,
        tokens,
        defaults,
        observer == null ? lookups : observer.andThen(lookups));
  }

  /** Every decision reads the fields through this. */
  private <T extends @Nullable Object> T read(Function<AccessControl, T> lookup) {
    if (observer != null) {
      observer.accept(lookup);
    }
    return lookup.apply(this);
  }

  /** Whether there is no role, so that nothing is checked. */
  public boolean isOpen() {
    return read(all -> all.roles.isEmpty());
  }

  /**
   * Whether authentication is on. It is from the first role that can log in with a password or a
   * token, until the last role is dropped. Each role of an earlier release has turned it on.
   */
  public boolean needsLogin() {
    // All roles agree.
    return read(all -> !all.roles.isEmpty() && !all.roles.values().iterator().next().keepsOpen());
  }

  /** Whether a stored role may log in. From then on, only known names can connect. O(roles). */
  public boolean hasUsers() {
    return roles().stream().anyMatch(RoleDefinition::login);
  }

  /**
   * The name of the bootstrap superuser, which every database has. It is the user of a session that
   * gave none, and owners and grantors know it as {@link #NO_USER}. It is stored only when a
   * statement needs that, under the name that the session has. O(roles).
   */
  public String founder() {
    return roles().stream()
        .filter(role -> role.traits().founder())
        .map(RoleDefinition::name)
        .findFirst()
        .orElse(FOUNDER);
  }

  /**
   * What a session with a superuser's rights calls the bootstrap superuser: by its own user's name,
   * as long as neither is stored.
   */
  public String founderFor(String sessionUser) {
    String name = founder();
    return role(name) == null && role(sessionUser) == null && !sessionUser.equals(NO_USER)
        ? sessionUser
        : name;
  }

  /** Whether a user has CONNECT or TEMPORARY on this database, as its owner does. */
  public boolean mayUseDatabase(String user, Privilege privilege) {
    return has(user, privilege, SecuredObject.database(privilege))
        || actsAs(user, PredefinedRole.DATABASE_OWNER);
  }

  /** All roles but the predefined ones, by name. */
  public List<RoleDefinition> roles() {
    return read(all -> all.roles).valueList();
  }

  /** A role, or null. */
  public @Nullable RoleDefinition role(String name) {
    RoleDefinition stored = read(all -> all.roles.get(name));
    return stored == null && PredefinedRole.named(name) instanceof PredefinedRole role
        ? role.definition()
        : stored;
  }

  /**
   * The predefined role of a name, or null. A role that an earlier release has stored under that
   * name hides it.
   */
  public @Nullable PredefinedRole predefined(String name) {
    return PredefinedRole.named(name) instanceof PredefinedRole role
            && !read(all -> all.roles.containsKey(name))
        ? role
        : null;
  }

  /** The options of a role; none for an unknown one. */
  public RoleOptions optionsOf(String name) {
    return role(name) instanceof RoleDefinition role ? role.traits() : RoleOptions.NONE;
  }

  /** All default privileges. */
  public List<DefaultPrivileges> defaults() {
    return read(all -> all.defaults);
  }

  /** Those of one owner and kind, in a schema or, for the empty name, in all. */
  public DefaultPrivileges defaults(String owner, String schema, SecuredObject.Kind kind) {
    return defaults().stream()
        .filter(each -> each.isFor(owner, schema, kind))
        .findAny()
        .orElseGet(() -> new DefaultPrivileges(owner, schema, kind, List.of(), false));
  }

  /** All tokens, each behind the token that created it. */
  public List<TokenDefinition> tokens() {
    return read(all -> all.tokens);
  }

  /** The owner of an object and the privileges on it. */
  public AccessList on(SecuredObject object) {
    return read(all -> all.lists.getOrDefault(object, AccessList.DEFAULT));
  }

  /** The objects that some roles own, or on which they are grantees or grantors. */
  public List<SecuredObject> objectsOf(List<String> names) {
    return names.stream()
        .flatMap(role ->
            read(all -> all.byRole.getOrDefault(role, PersistentMap.empty())).keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** The grants on all objects. */
  public List<PrivilegeGrant> grants() {
    return entries().flatMap(each -> each.getValue().grants().stream()).toList();
  }

  /** The owners that are roles or lack a privilege. */
  public List<ObjectOwner> owners() {
    return entries()
        .map(each ->
            new ObjectOwner(each.getKey(), each.getValue().owner(), each.getValue().revoked()))
        .filter(each -> !each.owner().equals(NO_USER) || each.revoked() != null)
        .toList();
  }

  /** The objects whose {@link SecuredObject#publicPrivilege} was revoked. */
  public List<SecuredObject> restricted() {
    return entries().filter(each -> each.getValue().restricted()).map(Map.Entry::getKey).toList();
  }

  private Stream<Map.Entry<SecuredObject, AccessList>> entries() {
    return read(all -> all.lists).entrySet().stream();
  }

  /** The owner of an object; {@link #NO_USER} when it belongs to the superusers. */
  public String owner(SecuredObject object) {
    return on(object).owner();
  }

  /** A role and all roles that it is a member of, directly or not; empty for an unknown role. */
  public Set<String> withMemberships(String name) {
    return reached(name, _ -> true);
  }

  /** Those of them whose privileges it has, the nearest first. */
  public Set<String> withInherited(String name) {
    return reached(name, membership -> !membership.noInherit());
  }

  /** Those of them that it may switch to. */
  public Set<String> withSettable(String name) {
    return reached(name, membership -> !membership.noSet());
  }

  private Set<String> reached(String name, Predicate<RoleDefinition.Membership> followed) {
    Set<String> found = new LinkedHashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(name));
    while (!open.isEmpty()) {
      RoleDefinition role = role(open.pop());
      if (role != null && found.add(role.name())) {
        role.memberOf().stream()
            .filter(followed)
            .forEach(membership -> open.add(membership.role()));
      }
    }
    String ownerRole = PredefinedRole.DATABASE_OWNER.roleName();
    if (found.contains(owner(DEFAULT_USAGE.object())) && predefined(ownerRole) != null) {
      found.add(ownerRole);
    }
    return found;
  }

  /** Whether a user has the privileges of a predefined role, as each superuser does. */
  public boolean actsAs(String user, PredefinedRole role) {
    return isSuperuser(user)
        || (predefined(role.roleName()) != null && withInherited(user).contains(role.roleName()));
  }

  /** Whether a user, or a role that it is a member of, has the admin option for a role. */
  public boolean administers(String user, String role) {
    return withMemberships(user).stream()
        .flatMap(name -> Objects.requireNonNull(role(name)).memberOf().stream())
        .anyMatch(membership -> membership.admin() && membership.role().equals(role));
  }

  /**
   * Whether a user may change a role, and so log in as it. CREATEROLE does not reach a role that
   * has a power which the user lacks.
   */
  public boolean manages(String user, RoleDefinition role) {
    if (isSuperuser(user)) {
      return true;
    }
    if (!(role(user) instanceof RoleDefinition own)
        || !own.createRole()
        || role.superuser()
        || predefined(role.name()) != null) {
      return false;
    }
    Set<String> others = new HashSet<>(withMemberships(role.name()));
    others.removeAll(withMemberships(user));
    return Stream.concat(Stream.of(role.traits()), others.stream().map(this::optionsOf))
            .allMatch(options ->
                (own.traits().bypassRls() || !options.bypassRls())
                    && (own.traits().replication() || !options.replication()))
        && Stream.of(PredefinedRole.READ_SERVER_FILES, PredefinedRole.WRITE_SERVER_FILES)
            .noneMatch(files -> others.contains(files.roleName()));
  }

  /** Whether a user may create schemas in this database, which has a name. */
  public boolean mayCreateSchemas(String user, String database) {
    return actsAs(user, PredefinedRole.DATABASE_OWNER)
        || withInherited(user).stream()
            .anyMatch(role -> optionsOf(role).createsSchemasIn().contains(database));
  }

  /** Whether a user passes every check. */
  public boolean isSuperuser(String user) {
    RoleDefinition role = role(user);
    return user.equals(NO_USER) || (role == null ? isOpen() : role.superuser());
  }

  /** Whether a user is, or is a member of, the owner of an object, or a superuser. */
  public boolean owns(String user, SecuredObject object) {
    return isSuperuser(user) || withInherited(user).contains(owner(object));
  }

  /** Whether a user has a privilege: as superuser, owner, grantee, member of one, or PUBLIC. */
  public boolean has(String user, Privilege privilege, SecuredObject object) {
    return (privilege == object.publicPrivilege() && !on(object).restricted())
        || has(user, privilege, object, false);
  }

  /** Whether a user may grant a privilege to others. */
  public boolean mayGrant(String user, Privilege privilege, SecuredObject object) {
    return has(user, privilege, object, true);
  }

  /**
   * The role in whose name a user grants and revokes a privilege: the nearest of its roles that has
   * the grant option, or else the owner. A superuser always acts as the owner.
   */
  public String grantor(String user, Privilege privilege, SecuredObject object) {
    AccessList list = on(object);
    Set<String> holders = new HashSet<>(Set.of(list.owner()));
    list.grants().stream()
        .filter(grant -> grant.privilege() == privilege && grant.grantable())
        .forEach(grant -> holders.add(grant.grantee()));
    return isSuperuser(user)
        ? list.owner()
        : withInherited(user).stream().filter(holders::contains).findFirst().orElse(list.owner());
  }

  private boolean has(
      String user, Privilege privilege, SecuredObject object, boolean withGrantOption) {
    if (owns(user, object)
        && (withGrantOption || isSuperuser(user) || !on(object).revoked().contains(privilege))) {
      return true;
    }
    Set<String> names = withInherited(user);
    if (names.isEmpty()) {
      return false;
    }
    for (PrivilegeGrant grant : on(object).grants()) {
      boolean applies = grant.grantee().equals(PUBLIC) || names.contains(grant.grantee());
      if (applies && grant.privilege() == privilege && (grant.grantable() || !withGrantOption)) {

        return true;
      }
    }
    return !withGrantOption
        && names.stream()
            .anyMatch(name ->
                predefined(name) instanceof PredefinedRole role && role.implies(privilege, object));
  }

  /** With other default privileges. */
  public AccessControl withDefaults(DefaultPrivileges changed) {
    for (String name : changed.isEmpty() ? List.<String>of() : changed.roles()) {
      if (role(name) == null) {
        throw unknown(name);
      }
    }
    List<DefaultPrivileges> all = new ArrayList<>(defaults);
    all.removeIf(each -> each.isFor(changed.owner(), changed.schema(), changed.kind()));
    if (!changed.isEmpty()) {
      all.add(changed);
    }
    return new AccessControl(roles, lists, byRole, tokens, all, observer);
  }

  /** Whether another one has equal roles. O(1) if they were never apart. */
  @SuppressWarnings("ReferenceEquality")
  public boolean hasRolesOf(AccessControl other) {
    return roles == other.roles || roles.equals(other.roles);
  }

  /** The roles that own something, or that a grant or a default privilege names. */
  public Stream<String> usedRoles() {
    return Stream.concat(
        byRole.keySet().stream(), defaults.stream().flatMap(each -> each.roles().stream()));
  }

  /** With the roles of another one, and without the tokens of the roles that it lacks. */
  public AccessControl withRolesOf(AccessControl other) {
    List<TokenDefinition> valid =
        tokens.stream().filter(token -> other.role(token.role()) != null).toList();
    return new AccessControl(other.roles, lists, byRole, valid, defaults, observer);
  }

  /** With some roles made or replaced and others removed, whatever refers to them. */
  public AccessControl withUncheckedRoles(List<RoleDefinition> put, List<String> dropped) {
    PersistentMap<String, RoleDefinition> changed = roles;
    for (String name : dropped) {
      changed = changed.without(name);
    }
    for (RoleDefinition role : put) {
      changed = changed.with(role.name(), role);
    }
    return new AccessControl(changed, lists, byRole, tokens, defaults, observer);
  }

  /** With a plain role for each name that is no role yet. */
  public AccessControl withMissingRoles(Collection<String> names) {
    AccessControl all = this;
    for (String name : names) {
      all = all.role(name) == null ? all.withRole(RoleDefinition.plain(name)) : all;
    }
    return all;
  }

  /** With a role made or replaced. Once one role turns authentication on, all do. */
  public AccessControl withRole(RoleDefinition role) {
    PersistentMap<String, RoleDefinition> changed =
        roles.with(role.name(), needsLogin() ? role.requiringLogin() : role);
    if (!role.keepsOpen() && !needsLogin()) {
      for (RoleDefinition other : changed.values()) {
        changed = changed.with(other.name(), other.requiringLogin());
      }
    }
    AccessControl after = new AccessControl(changed, lists, byRole, tokens, defaults, observer);
    for (RoleDefinition.Membership membership : role.memberOf()) {
      if (after.role(membership.role()) == null) {
        throw unknown(membership.role());
      }
      if (after.withMemberships(membership.role()).contains(role.name())) {
        throw new DatabaseException(
            SqlState.INVALID_GRANT_OPERATION,
            "role " + membership.role() + " is a member of " + role.name() + " itself");
      }
    }
    return after;
  }

  /**
   * Without a role.
   *
   * @throws DatabaseException 42704 for an unknown role, 2BP01 while it owns or has been granted
   *     something, or is the grantor of something
   */
  public AccessControl withoutRole(String name) {
    if (role(name) == null) {
      throw unknown(name);
    }
    if (predefined(name) != null) {
      throw new DatabaseException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "role " + name + " is predefined and cannot be dropped");
    }
    if (!objectsOf(List.of(name)).isEmpty()
        || defaults().stream().anyMatch(each -> each.roles().contains(name))) {
      throw new DatabaseException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "role "
              + name
              + " cannot be dropped: it owns objects, or privileges were granted to or by it;"
              + " run REASSIGN OWNED and DROP OWNED first");
    }
    PersistentMap<String, RoleDefinition> changed = roles.without(name);
    for (RoleDefinition role : changed.values()) {
      changed =
          changed.with(
              role.name(),
              role.withMemberships(
                  role.memberOf().stream()
                      .filter(membership -> !membership.role().equals(name))
                      .toList()));
    }
    // Nobody could log in any more if only a bootstrap superuser without credentials remained.
    if (changed.size() == 1
        && changed.valueList().getFirst() instanceof RoleDefinition last
        && last.traits().founder()
        && last.password() == null
        && tokensOf(last.name()).isEmpty()) {
      changed = changed.with(last.name(), RoleDefinition.founder(last.name()).with(last.traits()));
    }
    return new AccessControl(
        changed,
        lists,
        byRole,
        tokens().stream().filter(token -> !token.role().equals(name)).toList(),
        defaults,
        observer);
  }

  /** With the types and collations of a role passed to the superusers. */
  public AccessControl withoutInferredOwner(String name) {
    AccessControl rest = this;
    for (SecuredObject object : objectsOf(List.of(name))) {
      AccessList old = on(object);
      if (old.owner().equals(name)
          && (object.kind() == SecuredObject.Kind.TYPE
              || object.kind() == SecuredObject.Kind.COLLATION)) {
        rest = rest.ownedBy(new ObjectOwner(object, NO_USER, old.revoked()));
      }
    }
    return rest;
  }

  /** With a privilege granted; a grant option that was there stays. */
  public AccessControl withGrant(PrivilegeGrant grant) {
    if (!grant.grantee().equals(PUBLIC) && role(grant.grantee()) == null) {
      throw unknown(grant.grantee());
    }
    return with(grant.object(), on(grant.object()).with(grant));
  }

  /** Without a privilege, whoever granted it; with {@code grantable}, without its grant option. */
  public AccessControl withoutGrant(PrivilegeGrant revoked) {
    return with(revoked.object(), on(revoked.object()).without(revoked));
  }

  /** With the {@link SecuredObject#publicPrivilege} of an object revoked or granted. */
  public AccessControl withRestriction(SecuredObject object, boolean restricted) {
    AccessList old = on(object);
    return with(object, new AccessList(old.owner(), old.grants(), restricted, old.revoked()));
  }

  /** With another owner of an object. */
  public AccessControl withOwner(ObjectOwner owner) {
    if (!owner.owner().equals(NO_USER) && role(owner.owner()) == null) {
      throw unknown(owner.owner());
    }
    return ownedBy(owner);
  }

  private AccessControl ownedBy(ObjectOwner owner) {
    AccessList old = on(owner.object());
    List<Privilege> revoked = Objects.requireNonNullElse(owner.revoked(), List.of());
    return with(
        owner.object(), new AccessList(owner.owner(), old.grants(), old.restricted(), revoked));
  }

  /** Without what was said of an object that is gone. */
  public AccessControl without(SecuredObject object) {
    return with(object, AccessList.DEFAULT);
  }

  /** Without the default privileges in a schema that is gone. */
  public AccessControl withoutDefaultsIn(String schema) {
    return new AccessControl(
        roles,
        lists,
        byRole,
        tokens,
        defaults.stream().filter(each -> !each.schema().equals(schema)).toList(),
        observer);
  }

  /** With what was said of one object said of another. */
  public AccessControl moved(SecuredObject from, SecuredObject to) {
    return without(from).with(to, on(from).movedTo(to));
  }

  /** A token, or null. */
  public @Nullable TokenDefinition token(String name) {
    return tokens().stream().filter(token -> token.name().equals(name)).findAny().orElse(null);
  }

  /** The names of a token and of all tokens that derive from it. */
  public Set<String> withDerivedTokens(String name) {
    Set<String> family = new HashSet<>(Set.of(name));
    for (TokenDefinition token : tokens()) {
      if (family.contains(token.parent())) {
        family.add(token.name());
      }
    }
    return family;
  }

  /**
   * With a new token.
   *
   * @throws DatabaseException 42710 if its name is taken, 42704 without its role or its parent
   */
  public AccessControl withToken(TokenDefinition token) {
    if (role(token.role()) == null) {
      throw unknown(token.role());
    }
    if (token(token.name()) != null) {
      throw new DatabaseException(SqlState.DUPLICATE_OBJECT, token + " already exists");
    }
    if (!token.parent().isEmpty() && token(token.parent()) == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "token " + token.parent() + " was revoked");
    }
    return new AccessControl(
        roles,
        lists,
        byRole,
        Stream.concat(tokens().stream(), Stream.of(token)).toList(),
        defaults,
        observer);
  }

  /** Without a token and the tokens that derive from it. */
  public AccessControl withoutToken(String name) {
    Set<String> family = withDerivedTokens(name);
    return new AccessControl(
        roles,
        lists,
        byRole,
        tokens().stream().filter(token -> !family.contains(token.name())).toList(),
        defaults,
        observer);
  }

  /** The SCRAM verifiers of a role's password, if it has one, and then of its tokens. */
  public List<ScramVerifier> scramVerifiers(String name) {
    List<ScramVerifier> verifiers = new ArrayList<>();
    if (role(name) instanceof RoleDefinition role
        && role.password() instanceof String password
        && PasswordVerifier.scram(password) instanceof ScramVerifier verifier) {
      verifiers.add(verifier);
    }
    tokensOf(name).forEach(token -> verifiers.add(token.scramVerifier()));
    return verifiers;
  }

  /** The tokens of a role. */
  public List<TokenDefinition> tokensOf(String role) {
    return tokens().stream().filter(token -> token.role().equals(role)).toList();
  }

  private AccessControl with(SecuredObject object, AccessList list) {
    Set<String> before = lists.getOrDefault(object, AccessList.DEFAULT).roles();
    Set<String> after = list.roles();
    var index = byRole;
    for (String role : Stream.concat(before.stream(), after.stream()).toList()) {
      if (before.contains(role) != after.contains(role)) {
        var objects =
            index
                .getOrDefault(role, PersistentMap.empty())
                .with(object, after.contains(role) ? object : null);
        index = index.with(role, objects.isEmpty() ? null : objects);
      }
    }
    return new AccessControl(
        roles,
        lists.with(object, list.equals(AccessList.DEFAULT) ? null : list),
        index,
        tokens,
        defaults,
        observer);
  }

  private static DatabaseException unknown(String role) {
    return new DatabaseException(SqlState.UNDEFINED_OBJECT, "role \"" + role + "\" does not exist");
  }
}
