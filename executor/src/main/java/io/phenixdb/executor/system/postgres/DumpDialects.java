package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.syntax.stored.DialectComment;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the {@link DialectComment} for the texts that pg_dump asks for, and nothing to other
 * clients. Immutable.
 */
record DumpDialects(Catalog catalog, boolean forDump) {
  /** The texts that pg_dump writes into one CREATE TABLE or CREATE DOMAIN. */
  private static final Set<Kind> INLINE =
      Set.of(
          Kind.PARTITION_KEY,
          Kind.DEFAULT,
          Kind.GENERATED,
          Kind.CHECK,
          Kind.DOMAIN_DEFAULT,
          Kind.DOMAIN_CHECK);

  /** For some texts of the object with an OID. */
  String of(long oid, Predicate<StoredText> inStatement) {
    return forDump ? DialectComment.of(catalog, ownerId(oid), inStatement) : "";
  }

  /** The texts of a partition are stored with its table. */
  private long ownerId(long oid) {
    long id = oid - ObjectIds.FIRST_OWN;
    return PartitionTable.of(catalog, id) instanceof PartitionTable partition
        ? partition.whole().id()
        : id;
  }

  /** For an expression of a table or domain. An OID of the catalog stands for any domain. */
  String ofExpression(long oid, String sql) {
    if (!forDump) {
      return "";
    }
    Stream<Long> owners =
        oid < ObjectIds.FIRST_OWN
            ? catalog.types().values().stream().map(TypeDefinition::id)
            : Stream.of(ownerId(oid));
    return owners
        .flatMap(id -> StoredTexts.of(catalog, id).stream())
        .filter(text -> text.sql().equals(sql))
        .map(text -> of(ObjectIds.of(text.ownerId()), other -> areTogether(text, other)))
        .reduce((first, second) -> first.equals(second) ? first : "")
        .orElse("");
  }

  private static boolean areTogether(StoredText text, StoredText other) {
    return INLINE.contains(text.kind())
        ? INLINE.contains(other.kind())
        : text.kind() == other.kind() && text.part().equals(other.part());
  }

  String of(TableIndex index) {
    return of(
        ObjectIds.of(index.table().id()),
        text ->
            text.kind() == Kind.INDEX
                && (text.sql().equals(index.condition())
                    || index.keys().stream().anyMatch(key -> key.id() == text.partId())));
  }

  String of(TableConstraint constraint) {
    if (constraint.index() instanceof TableIndex index) {
      return of(index);
    }
    long oid =
        constraint.table() instanceof TableDefinition table
            ? ObjectIds.of(table.id())
            : constraint.domainOid();
    return constraint.condition() instanceof String sql ? ofExpression(oid, sql) : "";
  }
}
