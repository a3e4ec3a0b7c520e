package io.phenixdb.cluster.proxy;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A full-text index on another node. Queries are prepared here, and travel with their weights. */
public record RemoteTextReader(Service service) implements TextReader {
  /** The index as it is called over the network. */
  public interface Service extends QueryWeights.Counts {
    /** A query without weights. */
    @MethodId(1963624610)
    Prepared parse(QueryText text);

    @MethodId(858361403)
    Size size();

    @MethodId(2509)
    Counted count(QueryText text);

    @MethodId(286872955)
    TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter);

    @MethodId(1678250849)
    @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter);

    @MethodId(-641444596)
    TextMatches all(Prepared query);
  }

  /** The numbers of texts and of their words. */
  public record Size(long texts, long words) {}

  /** With it, how many texts have each word of a query. */
  public record Counted(Size size, Map<String, Long> textsWith) {}

  @Override
  public Prepared prepare(QueryText text, CorpusStatistics corpus) {
    return service.parse(text).among(corpus);
  }

  @Override
  public CorpusStatistics statistics() {
    Size size = service.size();
    return new CorpusStatistics(size.texts(), size.words(), service);
  }

  @Override
  public CorpusStatistics statisticsFor(QueryText text) {
    Counted counted = service.count(text);
    return new CorpusStatistics(
        counted.size().texts(),
        counted.size().words(),
        QueryWeights.Counts.known(counted.textsWith(), () -> service));
  }

  @Override
  public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
    return service.best(query, limit, filter);
  }

  @Override
  public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
    return service.bestAsking(query, limit, filter);
  }

  @Override
  public TextMatches all(Prepared query) {
    return service.all(query);
  }

  record Server(TextReader reader) implements Service {
    @Override
    public Prepared parse(QueryText text) {
      return reader.prepare(text, CorpusStatistics.sum(List.of()));
    }

    @Override
    public Size size() {
      CorpusStatistics corpus = reader.statistics();
      return new Size(corpus.texts(), corpus.words());
    }

    @Override
    public Counted count(QueryText text) {
      CorpusStatistics corpus = reader.statistics();
      Map<String, Long> counts = new HashMap<>();
      QueryWeights.wordsOf(parse(text).query())
          .forEach(word -> counts.put(word, corpus.counts().textsWith(word)));
      return new Counted(new Size(corpus.texts(), corpus.words()), counts);
    }

    @Override
    public long textsWith(String word) {
      return reader.statistics().counts().textsWith(word);
    }

    @Override
    public long textsWith(Spellings spellings) {
      return reader.statistics().counts().textsWith(spellings);
    }

    @Override
    public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
      return reader.best(query, limit, filter);
    }

    @Override
    public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
      return reader.bestAsking(query, limit, filter);
    }

    @Override
    public TextMatches all(Prepared query) {
      return reader.all(query);
    }
  }
}
