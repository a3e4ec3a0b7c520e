package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resolved references of a {@link StoredText}. It holds while the owner has exactly that text.
 *
 * @param dialect null once the catalog has its migrations, which alone read it
 */
public record Binding(
    long ownerId, String sql, @Nullable Dialect dialect, List<Reference> references) {
  public Binding {
    references = references.stream().distinct().sorted().toList();
  }

  /** The binding of a text that this release has written. */
  public Binding(long ownerId, String sql, List<Reference> references) {
    this(ownerId, sql, null, references);
  }

  /** Whether release 0.5.0 reads the text with PostgreSQL's rules. */
  public boolean isMarkedAsPostgres() {
    return dialect == Dialect.POSTGRESQL;
  }

  /** A binding that {@link #isMarkedAsPostgres}, with further references. */
  public Binding marked(List<Reference> marks) {
    return new Binding(
        ownerId,
        sql,
        Dialect.POSTGRESQL,
        Stream.concat(references.stream(), marks.stream()).toList());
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
