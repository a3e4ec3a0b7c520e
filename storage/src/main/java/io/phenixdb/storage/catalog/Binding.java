package io.phenixdb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The resolved references of a {@link StoredText}. It holds while the owner has exactly that text.
 *
 * @param dialect null for a text of a release that did not record it
 */
public record Binding(
    long ownerId, String sql, @Nullable Dialect dialect, List<Reference> references) {
  public Binding {
    references = references.stream().distinct().sorted().toList();
  }

  /** Whether the text uses an object or a column. */
  public boolean uses(@Nullable Reference reference) {
    return reference != null && references.contains(reference);
  }

  /** The same meaning for a copy of the text, or for another spelling of it. */
  public Binding of(long otherOwnerId, String otherSql) {
    return new Binding(otherOwnerId, otherSql, dialect, references);
  }

  /** The same after an object was replaced by one with another id. */
  Binding retargeted(long from, long to) {
    return new Binding(
        ownerId,
        sql,
        dialect,
        references.stream()
            .map(each -> each.objectId() == from ? new Reference(to, each.name()) : each)
            .toList());
  }
}
