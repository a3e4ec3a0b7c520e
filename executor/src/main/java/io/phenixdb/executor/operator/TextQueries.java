package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.QueryText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The queries of one statement, each prepared once: what an index finds has the score that is
 * computed from the text, whatever is committed meanwhile. Thread-safe.
 */
public final class TextQueries {
  /** Queries that are kept; a join may bring another one with each row. */
  private static final int MOST = 1_000;

  private final Map<Query, TextReader.Prepared> queries = new ConcurrentHashMap<>();

  private record Query(long indexId, QueryText text) {}

  /** A query of the index with an id. */
  public TextReader.Prepared prepared(long indexId, QueryText text, Transaction transaction) {
    Query query = new Query(indexId, text);
    TextReader.Prepared known = queries.get(query);
    if (known == null && queries.size() < MOST) {
      known = queries.computeIfAbsent(query, wanted -> prepare(wanted, transaction));
    }
    return known == null ? prepare(query, transaction) : known;
  }

  private static TextReader.Prepared prepare(Query query, Transaction transaction) {
    return transaction.read(index(query.indexId(), transaction.catalog())).prepare(query.text());
  }

  private static TextIndexDefinition index(long id, Catalog catalog) {
    if (catalog.tableOfIndex(id) instanceof TableDefinition table) {
      for (TextIndexDefinition index : catalog.textIndexesOf(table.id())) {
        if (index.id() == id) {
          return index;
        }
      }
    }
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "MATCH is not supported here; use it in a query, an UPDATE or a DELETE");
  }
}
