package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The queries of one statement, each prepared once: what an index finds has the score that is
 * computed from the text, whatever is committed meanwhile. Thread-safe.
 */
public final class TextQueries {
  /** Queries that are kept; a join may bring another one with each row. */
  private static final int MOST = 1_000;

  private final Map<Query, TextReader.Prepared> queries = new ConcurrentHashMap<>();

  /** One array of ids for each value of a subquery, so that all batches ask the same query. */
  private final Map<ColumnVector, long[]> shownRows = new ConcurrentHashMap<>();

  /** The fields of a search mostly have the same text and analyzer, so that is read once. */
  private volatile @Nullable Analyzed latest;

  private record Query(long indexId, QueryText text) {}

  private record Analyzed(QueryText text, TextIndexDefinition index, TextReader.Prepared prepared) {
    boolean fits(QueryText other, TextIndexDefinition otherIndex) {
      return text.equals(other)
          && index.language().equals(otherIndex.language())
          && Objects.equals(index.options(), otherIndex.options());
    }
  }

  private TextQueries() {}

  /** The queries of a statement. */
  public static TextQueries of(ExecutionContext context) {
    return context.once(TextQueries.class, TextQueries::new);
  }

  /** A query of the index with an id. */
  public TextReader.Prepared prepared(long indexId, QueryText text, Transaction transaction) {
    Query query = new Query(indexId, text);
    TextReader.Prepared known = queries.get(query);
    if (known != null) {
      return known;
    }
    List<TextIndexDefinition> corpus = corpus(indexId, transaction.catalog());
    if (queries.size() >= MOST) {
      return prepare(text, corpus, transaction);
    }
    TextReader.Prepared prepared =
        queries.computeIfAbsent(
            new Query(corpus.getFirst().id(), text), _ -> prepare(text, corpus, transaction));
    queries.putIfAbsent(query, prepared);
    return prepared;
  }

  /**
   * The rows that are in all of some arrays; null if no array restricts them.
   *
   * @param indexId of an index of their table
   * @param arrays columns of one row, with the names of tenants or with row ids
   */
  QueryText.@Nullable Tenants tenants(long indexId, List<ColumnVector> arrays, Catalog catalog) {
    Set<String> names = null;
    long[] rowIds = null;
    for (ColumnVector array : arrays) {
      if (array.isNull(0)) {
        continue;
      }
      ArrayColumn values = (ArrayColumn) array;
      IntStream elements =
          IntStream.range(values.offsets()[0], values.offsets()[1])
              .filter(i -> !values.elements().isNull(i));
      if (values.elements() instanceof LongColumn ids) {
        rowIds = shownRows.computeIfAbsent(array, _ -> elements.mapToLong(ids::get).toArray());
      } else {
        Set<String> listed = new TreeSet<>();
        elements.mapToObj(((BytesColumn) values.elements())::string).forEach(listed::add);
        listed.retainAll(Objects.requireNonNullElse(names, listed));
        names = listed;
      }
    }
    if (names != null
        && catalog.tenantColumn(index(indexId, catalog).tableId())
            instanceof ColumnDefinition column) {
      return new QueryText.Tenants(column.id(), List.copyOf(names), rowIds);
    }
    return rowIds == null ? null : new QueryText.Tenants(QueryText.Tenants.ANY, List.of(), rowIds);
  }

  /** Takes a query that was prepared with the weights of all shards. */
  public void adopt(long indexId, QueryText text, TextReader.Prepared prepared) {
    queries.put(new Query(indexId, text), prepared);
  }

  private TextReader.Prepared prepare(
      QueryText text, List<TextIndexDefinition> corpus, Transaction transaction) {
    List<TextReader> readers = corpus.stream().map(transaction::read).toList();
    TextReader first = readers.getFirst();
    CorpusStatistics statistics =
        readers.size() == 1
            ? first.statisticsFor(text)
            : CorpusStatistics.sum(readers.stream().map(each -> each.statisticsFor(text)).toList());
    TextIndexDefinition index = corpus.getFirst();
    if (latest instanceof Analyzed known && known.fits(text, index)) {
      return known.prepared().among(statistics);
    }
    TextReader.Prepared prepared = first.prepare(text, statistics);
    if (!prepared.scorer().analyzer().hasOptions(index.options())) {
      prepared = prepared.analyzedBy(index.analyzer());
    }
    latest = new Analyzed(text, index, prepared);
    return prepared;
  }

  /**
   * The indexes whose statistics weigh the terms. A score must not depend on the partial index that
   * finds the row, so those use the index of all rows, or else all of them together.
   */
  private static List<TextIndexDefinition> corpus(long indexId, Catalog catalog) {
    TextIndexDefinition index = index(indexId, catalog);
    if (index.predicate() == null) {
      return List.of(index);
    }
    List<TextIndexDefinition> alike =
        catalog.textIndexesOf(index.tableId()).stream().filter(index::hasSameTerms).toList();
    return alike.stream()
        .filter(each -> each.predicate() == null)
        .findFirst()
        .map(List::of)
        .orElse(alike);
  }

  /** The full-text index with an id; 0A000 if there is none. */
  public static TextIndexDefinition index(long id, Catalog catalog) {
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
