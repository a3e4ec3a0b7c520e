package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.text.postings.HighestScores;
import io.phenixdb.storage.index.text.postings.ScoredList;
import io.phenixdb.storage.index.text.postings.ScoredRows;
import io.phenixdb.storage.index.text.postings.TextIndex;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index under one transaction: the index's rows that are visible, with the
 * transaction's own rows, which are scored one by one. Confined to the transaction's thread.
 */
final class IndexTextReader implements TextReader {
  private final TextIndexDefinition definition;
  private final TextIndex index;
  private final TenantTexts tenants;
  private final RowSource source;

  IndexTextReader(
      TextIndexDefinition definition, TextIndexMaintainer maintainer, RowSource source) {
    this.definition = definition;
    this.index = maintainer.index();
    this.tenants = maintainer.tenants();
    this.source = source;
  }

  @Override
  public CorpusStatistics statistics() {
    return index.statistics();
  }

  @Override
  public CorpusStatistics statisticsFor(QueryText text) {
    return text.tenants() instanceof QueryText.Tenants some
        ? tenants.statistics(source.reader(definition.tableId()), some)
        : statistics();
  }

  @Override
  public Prepared prepare(QueryText text, CorpusStatistics corpus) {
    return Prepared.of(text, index.analyzer(), corpus);
  }

  @Override
  public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
    TableReader table = source.reader(definition.tableId());
    RowFilter counts =
        filter == null ? table::visible : rowId -> filter.accepts(rowId) && table.visible(rowId);
    TextMatches committed =
        filter != null && filter.size() <= TextIndex.FEW_ROWS
            ? index.bestAmong(query.query(), query.weights(), limit, counts, filter.toArray())
            : index.best(query.query(), query.weights(), limit, counts);
    return withOwn(committed, query, limit, filter == null ? RowFilter.ALL : filter);
  }

  @Override
  public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
    TableReader table = source.reader(definition.tableId());
    TextMatches committed =
        TextReader.bestPassing(
            limit,
            filter,
            most -> index.best(query.query(), query.weights(), most, table::visible));
    return committed == null ? null : withOwn(committed, query, limit, ownAccepted(filter));
  }

  @Override
  public Lists lists(Prepared query) {
    List<ScoredList> lists = new ArrayList<>(index.lists(query.query(), query.weights()));
    lists.add(new ScoredRows(withAllOwn(new TextMatches(new long[0], new double[0], 0), query)));
    return new Lists(lists, source.reader(definition.tableId())::visible);
  }

  /** The transaction's own rows that a filter accepts. */
  private RowFilter ownAccepted(BatchFilter filter) {
    UncommittedRows own = source.ownRows(definition.tableId());
    int count = own.rows().size();
    RowIdSet rows = new RowIdSet();
    if (count > 0) {
      int[] positions = new int[count];
      int accepted = filter.accepted(own.rowIds(), count, positions);
      for (int i = 0; i < accepted; i++) {
        rows.add(own.rowIds()[positions[i]]);
      }
    }
    return rows;
  }

  private TextMatches withOwn(TextMatches committed, Prepared query, int limit, RowFilter filter) {
    UncommittedRows own = source.ownRows(definition.tableId());
    if (own.rows().size() == 0) {
      return committed;
    }
    HighestScores best = new HighestScores(limit);
    for (int i = 0; i < committed.count(); i++) {
      best.offer(committed.scores()[i], committed.rowIds()[i]);
    }
    score(own, query, filter, (rowId, score) -> best.offer(score, rowId));
    return best.drain();
  }

  @FunctionalInterface
  private interface Scored {
    void add(long rowId, double score);
  }

  private void score(UncommittedRows own, Prepared query, RowFilter filter, Scored scored) {
    TextScorer scorer = query.analyzedBy(index.analyzer()).scorer();
    for (int row = 0; row < own.rows().size(); row++) {
      long rowId = own.rowIds()[row];
      @Nullable String[] texts = TextIndexMaintainer.texts(own.rows(), definition.columns(), row);
      if (filter.accepts(rowId) && scorer.matches(texts)) {
        scored.add(rowId, scorer.score(texts));
      }
    }
  }

  @Override
  public TextMatches all(Prepared query) {
    TableReader table = source.reader(definition.tableId());
    return withAllOwn(index.all(query.query(), query.weights(), table::visible), query);
  }

  private TextMatches withAllOwn(TextMatches committed, Prepared query) {
    UncommittedRows own = source.ownRows(definition.tableId());
    int more = own.rows().size();
    if (more == 0) {
      return committed;
    }
    int[] count = {committed.count()};
    long[] rowIds = Arrays.copyOf(committed.rowIds(), count[0] + more);
    double[] scores = Arrays.copyOf(committed.scores(), count[0] + more);
    score(
        own,
        query,
        RowFilter.ALL,
        (rowId, score) -> {
          rowIds[count[0]] = rowId;
          scores[count[0]++] = score;
        });
    return new TextMatches(rowIds, scores, count[0]);
  }
}
