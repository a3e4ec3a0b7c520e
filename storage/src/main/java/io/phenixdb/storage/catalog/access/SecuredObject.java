package io.phenixdb.storage.catalog.access;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object that has an owner and privileges.
 *
 * @param id 0 for a schema or a collation
 * @param schema the name of a schema, or the quoted and qualified name of a collation, or the
 *     privilege on the database; else empty
 */
public record SecuredObject(Kind kind, long id, String schema)
    implements Comparable<SecuredObject> {

  /** The name of the schema that every database has. */
  public static final String DEFAULT_SCHEMA = "main";

  /** What the names of the schemas of temporary objects begin with. */
  public static final String TEMPORARY_SCHEMA_PREFIX = "temp$";

  private static final Comparator<SecuredObject> ORDER =
      Comparator.comparingLong(SecuredObject::id)
          .thenComparing(SecuredObject::schema)
          .thenComparing(SecuredObject::kind);

  /** What the object is. */
  public enum Kind {
    /** A schema, known by its name. */
    SCHEMA,
    /** A base table. */
    TABLE,
    /** A view. */
    VIEW,
    /** A sequence. */
    SEQUENCE,
    /** A property graph. */
    GRAPH,
    /** A function or a procedure. */
    FUNCTION,
    /** A foreign server. */
    SERVER,
    /** An enumeration, a composite type or a domain. */
    TYPE,
    /** A collation, known by its name. */
    COLLATION,
    /** The database that the catalog belongs to; see {@link SecuredObject#database}. */
    DATABASE,
    /** A publication. */
    PUBLICATION;

    /** The privileges that can be granted on it: what ALL stands for. */
    public Set<Privilege> privileges() {
      return switch (this) {
        case SCHEMA -> EnumSet.of(Privilege.USAGE, Privilege.CREATE);
        case TABLE -> EnumSet.range(Privilege.SELECT, Privilege.REFERENCES);
        case VIEW ->
            EnumSet.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE);
        case GRAPH -> EnumSet.of(Privilege.SELECT);
        case DATABASE -> EnumSet.of(Privilege.TEMPORARY, Privilege.CONNECT);
        case COLLATION, PUBLICATION -> EnumSet.noneOf(Privilege.class);
        case SEQUENCE -> EnumSet.of(Privilege.SELECT, Privilege.UPDATE, Privilege.USAGE);
        case SERVER, TYPE -> EnumSet.of(Privilege.USAGE);
        case FUNCTION -> EnumSet.of(Privilege.EXECUTE);
      };
    }

    /** The kind in words, for messages. */
    public String words() {
      return switch (this) {
        case SCHEMA -> "schema";
        case TABLE -> "table";
        case VIEW -> "view";
        case SEQUENCE -> "sequence";
        case GRAPH -> "property graph";
        case FUNCTION -> "function";
        case SERVER -> "foreign server";
        case TYPE -> "type";
        case COLLATION -> "collation";
        case DATABASE -> "database";
        case PUBLICATION -> "publication";
      };
    }
  }

  /** A schema. */
  public static SecuredObject schema(String name) {
    return new SecuredObject(Kind.SCHEMA, 0, name);
  }

  /**
   * The database as the object of CONNECT or TEMPORARY. Each has an access list of its own, because
   * PUBLIC can lose one and keep the other.
   */
  public static SecuredObject database(Privilege privilege) {
    return new SecuredObject(Kind.DATABASE, 0, privilege.name());
  }

  /** A collation. */
  public static SecuredObject collation(String schema, String name) {
    return new SecuredObject(Kind.COLLATION, 0, quoted(schema) + "." + quoted(name));
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** An object that has an id. */
  public static SecuredObject of(Kind kind, long id) {
    return new SecuredObject(kind, id, "");
  }

  boolean isTemporarySchema() {
    return kind == Kind.SCHEMA && schema.startsWith(TEMPORARY_SCHEMA_PREFIX);
  }

  /** The privilege that PUBLIC has until it is revoked, or null. */
  public @Nullable Privilege publicPrivilege() {
    return switch (kind) {
      case FUNCTION -> Privilege.EXECUTE;
      case SCHEMA -> schema.equals(DEFAULT_SCHEMA) ? Privilege.USAGE : null;
      case TYPE -> Privilege.USAGE;
      case DATABASE -> Privilege.valueOf(schema);
      case TABLE, VIEW, SEQUENCE, GRAPH, SERVER, COLLATION, PUBLICATION -> null;
    };
  }

  @Override
  public int compareTo(SecuredObject other) {
    return ORDER.compare(this, other);
  }
}
