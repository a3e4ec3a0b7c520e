package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.search.UnindexedRows;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.postings.HighestScores;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Scores each row in place of a partial index whose predicate the filter does not imply.
 *
 * @param passing gives the rows that pass the filter, or null for all
 */
record ScannedTexts(
    UnindexedRows table, TextIndexDefinition planned, Supplier<@Nullable RowIdSet> passing)
    implements TextReader {
  private TextReader index() {
    return table.context().transaction().read(planned);
  }

  @Override
  public Prepared prepare(QueryText text, CorpusStatistics corpus) {
    return index().prepare(text, corpus);
  }

  @Override
  public CorpusStatistics statistics() {
    return index().statistics();
  }

  @Override
  public CorpusStatistics statisticsFor(QueryText text) {
    return index().statisticsFor(text);
  }

  @Override
  public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
    HighestScores best = new HighestScores(limit);
    table.read(
        planned.columns(),
        filter,
        (rowIds, rows) -> {
          for (int row = 0; row < rowIds.length; row++) {
            @Nullable String[] texts = new String[planned.columns().size()];
            for (int i = 0; i < texts.length; i++) {
              BytesColumn column = (BytesColumn) rows.column(i);
              texts[i] = column.isNull(row) ? null : column.string(row);
            }
            if (query.scorer().matches(texts)) {
              best.offer(query.scorer().score(texts), rowIds[row]);
            }
          }
        });
    return best.drain();
  }

  @Override
  public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
    return null;
  }

  @Override
  public TextMatches all(Prepared query) {
    return best(query, Integer.MAX_VALUE - 8, passing.get());
  }
}
