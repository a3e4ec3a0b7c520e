package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Privileges in the form {@code grantee=letters/grantor}. Stateless. */
final class AccessLists {
  /** The order in which PostgreSQL writes them. */
  private static final List<Privilege> ORDER =
      List.of(
          Privilege.INSERT,
          Privilege.SELECT,
          Privilege.UPDATE,
          Privilege.DELETE,
          Privilege.TRUNCATE,
          Privilege.REFERENCES,
          Privilege.EXECUTE,
          Privilege.USAGE,
          Privilege.CREATE,
          Privilege.TEMPORARY,
          Privilege.CONNECT);

  private static final Pattern ITEM =
      Pattern.compile("((?:\"[^\"]*+\")++|[^=]*+)=([a-zA-Z*]*+)/(.+)");

  private AccessLists() {}

  /** A grantee and a grantor. */
  private record Parties(String grantee, String grantor) {}

  /** The access control list of an object; null while it is the default for its kind. */
  static @Nullable List<String> of(CatalogObjects objects, @Nullable SecuredObject object) {
    if (object == null) {
      return null;
    }
    String owner = objects.principals().owner(object);
    Map<Parties, Map<Privilege, Boolean>> granted = new LinkedHashMap<>();
    AccessList list = objects.catalog().access().on(object);
    for (PrivilegeGrant grant : list.grants()) {
      if (!grant.grantee().equals(owner)) {
        String grantor =
            objects.catalog().access().owns(grant.grantor(), object) ? owner : grant.grantor();
        entry(granted, grant.grantee(), grantor).put(grant.privilege(), grant.grantable());
      }
    }

    boolean isDefaultSchema = object.equals(AccessControl.DEFAULT_USAGE.object());

    if (granted.isEmpty() && !list.restricted() && list.revoked().isEmpty() && !isDefaultSchema) {
      return null;
    }
    if (object.publicPrivilege() instanceof Privilege open && !list.restricted()) {
      entry(granted, AccessControl.PUBLIC, owner).put(open, false);
    }
    List<String> items = new ArrayList<>();
    if (!list.revoked().containsAll(object.kind().privileges())) {
      items.add(ofOwner(object.kind(), owner, list.revoked()));
    }
    granted.forEach((parties, privileges) -> items.add(item(parties, privileges)));
    return items;
  }

  private static Map<Privilege, Boolean> entry(
      Map<Parties, Map<Privilege, Boolean>> granted, String grantee, String grantor) {
    Parties parties = new Parties(grantee.equals(AccessControl.PUBLIC) ? "" : grantee, grantor);
    return granted.computeIfAbsent(parties, _ -> new EnumMap<>(Privilege.class));
  }

  /** The access control list of a database; null while it is the default. */
  static @Nullable List<String> ofDatabase(AccessControl access, String database, String owner) {
    Map<Parties, Map<Privilege, Boolean>> granted =
        new TreeMap<>(Comparator.comparing(Parties::grantee));
    BiConsumer<String, Privilege> add =
        (role, privilege) -> entry(granted, role, owner).put(privilege, false);
    for (Privilege privilege : SecuredObject.Kind.DATABASE.privileges()) {
      AccessList list = access.on(SecuredObject.database(privilege));
      list.grants().forEach(grant -> add.accept(grant.grantee(), privilege));
      add.accept(list.restricted() ? owner : AccessControl.PUBLIC, privilege);
      add.accept(owner, privilege);
    }
    add.accept(owner, Privilege.CREATE);
    access.roles().stream()
        .filter(role -> role.traits().createsSchemasIn().contains(database))
        .forEach(role -> add.accept(role.name(), Privilege.CREATE));
    List<String> items = new ArrayList<>();
    granted.forEach((parties, privileges) -> items.add(item(parties, privileges)));
    return items.equals(defaults("d", owner)) ? null : items;
  }

  /** The list of default privileges. One for a schema has only what it adds to that for all. */
  static List<String> of(DefaultPrivileges defaults, String owner) {
    Map<Parties, Map<Privilege, Boolean>> granted = new LinkedHashMap<>();
    List<String> items = new ArrayList<>();
    if (defaults.schema().isEmpty()) {
      if (!defaults.restricted()
          && SecuredObject.of(defaults.kind(), 0).publicPrivilege() instanceof Privilege open) {
        items.add(item(new Parties("", owner), Map.of(open, false)));
      }
      items.add(ofOwner(defaults.kind(), owner));
    }
    for (DefaultPrivileges.Entry grant : defaults.grants()) {
      entry(granted, grant.grantee(), owner).put(grant.privilege(), grant.grantable());
    }
    granted.forEach((parties, privileges) -> items.add(item(parties, privileges)));
    return items;
  }

  /** All that an owner may do; PostgreSQL makes no difference between tables and views. */
  private static String ofOwner(SecuredObject.Kind kind, String owner) {
    return ofOwner(kind, owner, List.of());
  }

  private static String ofOwner(SecuredObject.Kind kind, String owner, List<Privilege> revoked) {
    Map<Privilege, Boolean> all = new EnumMap<>(Privilege.class);
    (kind == SecuredObject.Kind.VIEW ? SecuredObject.Kind.TABLE : kind)
        .privileges()
        .forEach(privilege -> all.put(privilege, false));
    boolean isTable = all.containsKey(Privilege.REFERENCES);
    revoked.forEach(all::remove);
    String item = item(new Parties(owner, owner), all);
    // Nobody else can have TRIGGER.
    return isTable ? item.replace("/" + name(owner), "t/" + name(owner)) : item;
  }

  /**
   * The default access control list, for an object without grants.
   *
   * @param kind the letter that {@code acldefault} takes
   */
  static List<String> defaults(String kind, String owner) {
    String all = name(owner) + "=%s/" + name(owner);
    String everybody = "=%s/" + name(owner);
    return switch (kind) {
      case "r" -> List.of(ofOwner(SecuredObject.Kind.TABLE, owner));
      case "s" -> List.of(ofOwner(SecuredObject.Kind.SEQUENCE, owner));
      case "n" -> List.of(ofOwner(SecuredObject.Kind.SCHEMA, owner));
      case "f" -> List.of(everybody.formatted("X"), all.formatted("X"));
      case "l", "T" -> List.of(everybody.formatted("U"), all.formatted("U"));
      case "d" -> List.of(everybody.formatted("Tc"), all.formatted("CTc"));
      case "t" -> List.of(all.formatted("C"));
      case "F", "S" -> List.of(all.formatted("U"));
      case "L" -> List.of(all.formatted("rw"));
      default -> List.of();
    };
  }

  /** The rows of {@code aclexplode}: grantor, grantee, privilege, and whether it is grantable. */
  static List<List<String>> entries(List<?> items, Principals principals) {
    UnaryOperator<String> oid =
        role ->
            Objects.toString(
                role.isEmpty() ? null : principals.oid(ObjectNames.parts(role).getFirst()), "0");
    List<List<String>> rows = new ArrayList<>();
    for (Object text : items) {
      Matcher item = ITEM.matcher(String.valueOf(text));
      if (!item.matches()) {
        throw new DatabaseException(
            SqlState.INVALID_TEXT_REPRESENTATION, "'" + text + "' is no aclitem");
      }
      Map<Character, String> words = new LinkedHashMap<>();
      ORDER.forEach(privilege -> words.put(letter(privilege), privilege.name()));
      words.put('t', "TRIGGER");
      words.forEach((letter, word) -> {
        if (item.group(2).indexOf(letter) >= 0) {
          rows.add(
              List.of(
                  oid.apply(item.group(3)),
                  oid.apply(item.group(1)),
                  word,
                  Boolean.toString(item.group(2).contains(letter + "*"))));
        }
      });
    }
    return rows;
  }

  private static String item(Parties parties, Map<Privilege, Boolean> privileges) {
    StringBuilder text = new StringBuilder(name(parties.grantee())).append('=');
    for (Privilege privilege : ORDER) {
      Boolean grantable = privileges.get(privilege);
      if (grantable != null) {
        text.append(letter(privilege)).append(grantable ? "*" : "");
      }
    }
    return text.append('/').append(name(parties.grantor())).toString();
  }

  private static String name(String role) {
    return role.isEmpty() ? "" : SchemaNames.quoted(role);
  }

  private static char letter(Privilege privilege) {
    return switch (privilege) {
      case EXECUTE -> 'X';
      case SELECT -> 'r';
      case INSERT -> 'a';
      case UPDATE -> 'w';
      case DELETE -> 'd';
      case TRUNCATE -> 'D';
      case REFERENCES -> 'x';
      case USAGE -> 'U';
      case CREATE -> 'C';
      case TEMPORARY -> 'T';
      case CONNECT -> 'c';
    };
  }
}
