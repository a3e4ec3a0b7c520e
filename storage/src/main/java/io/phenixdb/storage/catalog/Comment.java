package io.phenixdb.storage.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The text of COMMENT ON for an object whose definition has no place for one. It exists as long as
 * its object does.
 *
 * @param ownerId the id of the object, or of the table or view that it is part of; 0 for a schema
 * @param name the name of a schema or of a part; else empty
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
    POLICY
  }

  /** Whether it is about the same object as another one. */
  public boolean hasObjectOf(Comment other) {
    return kind == other.kind && ownerId == other.ownerId && name.equals(other.name);
  }

  /** The same text for another object of its kind. */
  public Comment movedTo(long otherOwnerId, String otherName) {
    return new Comment(kind, otherOwnerId, otherName, text);
  }

  /** The comments that have a text and whose objects exist. */
  static List<Comment> ofExisting(List<Comment> comments, CatalogVersion catalog) {
    if (comments.isEmpty()) {
      return List.of();
    }
    Set<Long> ids = new HashSet<>(catalog.triggers.keySet());
    catalog.views.values().forEach(view -> ids.add(view.id()));
    catalog.sequences.values().forEach(sequence -> ids.add(sequence.id()));
    return comments.stream()
        .filter(comment -> !comment.text.isEmpty() && comment.exists(catalog, ids))
        .toList();
  }

  private boolean exists(CatalogVersion catalog, Set<Long> ids) {
    TableDefinition table = catalog.table(ownerId);
    return switch (kind) {
      case SCHEMA -> catalog.schemas.contains(name);
      case VIEW, VIEW_COLUMN, SEQUENCE, TRIGGER -> ids.contains(ownerId);
      case INDEX -> table != null && catalog.hasIndex(table, name);
      case CONSTRAINT -> table != null && catalog.hasConstraint(table, name);
      case POLICY ->
          catalog.rowPolicies.of(ownerId).stream().anyMatch(policy -> policy.name().equals(name));
    };
  }
}
