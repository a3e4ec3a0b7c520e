package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The text of COMMENT ON for an object whose definition has no place for one. It exists as long as
 * its object does.
 *
 * @param ownerId the id of the object, or of the table or view that it is part of; 0 for a schema
 * @param name the name of a schema, a collation or a part; else empty
 */
public record Comment(Kind kind, long ownerId, String name, String text) {
  /** What a comment is about. */
  public enum Kind {
    SCHEMA,
    VIEW,
    VIEW_COLUMN,
    SEQUENCE,
    INDEX,
    CONSTRAINT,
    TRIGGER,
    POLICY,
    GRAPH,
    SERVER,
    COLLATION
  }

  /** The comment of an object. Tables, types and functions have theirs in their definitions. */
  public static Comment on(SecuredObject object, String text) {
    return new Comment(Kind.valueOf(object.kind().name()), object.id(), object.schema(), text);
  }

  /** The object that it is about, or a part of which it is about; null for a trigger. */
  public @Nullable SecuredObject object() {
    return switch (kind) {
      case SCHEMA, VIEW, SEQUENCE, GRAPH, SERVER, COLLATION ->
          new SecuredObject(SecuredObject.Kind.valueOf(kind.name()), ownerId, name);
      case VIEW_COLUMN -> SecuredObject.of(SecuredObject.Kind.VIEW, ownerId);
      case INDEX, CONSTRAINT, POLICY -> SecuredObject.of(SecuredObject.Kind.TABLE, ownerId);
      case TRIGGER -> null;
    };
  }

  /** The object of a comment. The comments of a table and its parts are adjacent. */
  record Key(long ownerId, String name, Kind kind) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingLong(Key::ownerId).thenComparing(Key::name).thenComparing(Key::kind);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  Key key() {
    return new Key(ownerId, name, kind);
  }

  /** The same text for another object of its kind. */
  public Comment movedTo(long otherOwnerId, String otherName) {
    return new Comment(kind, otherOwnerId, otherName, text);
  }

  /** The comments of an object and of its parts. */
  static List<Comment> of(PersistentMap<Key, Comment> all, long ownerId) {
    return List.copyOf(
        all.subMap(new Key(ownerId, "", Kind.SCHEMA), new Key(ownerId + 1, "", Kind.SCHEMA))
            .values());
  }

  /** Whether its object exists. */
  boolean exists(Catalog catalog) {
    TableDefinition table = catalog.table(ownerId);
    return switch (kind) {
      case SCHEMA, VIEW, VIEW_COLUMN, SEQUENCE, GRAPH, SERVER, COLLATION ->
          new SecuredObjects(catalog).find(Objects.requireNonNull(object())) != null;
      case TRIGGER -> catalog.trigger(ownerId) != null;
      case INDEX -> table != null && catalog.hasIndex(table, name);
      case CONSTRAINT -> table != null && catalog.hasConstraint(table, name);
      case POLICY ->
          catalog.rowPolicies().of(ownerId).stream().anyMatch(policy -> policy.name().equals(name));
    };
  }
}
