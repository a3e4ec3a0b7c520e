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
import io.phenixdb.storage.runtime.protocol.Since;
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

    /** The counts among the texts of some tenants. An older node counts all of its texts. */
    @Since(6)
    @MethodId(2610)
    default Counted countAmong(QueryText text, QueryText.Tenants tenants) {
      return count(text);
    }

    /** The count of some spellings among the texts of some tenants. */
    @Since(6)
    @MethodId(2611)
    default long speltAmong(QueryText text, QueryText.Tenants tenants, Spellings spellings) {
      return textsWith(spellings);
    }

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
    QueryText.Tenants tenants = text.tenants();
    Counted counted = tenants == null ? service.count(text) : service.countAmong(text, tenants);
    QueryWeights.Counts others =
        new QueryWeights.Counts() {
          @Override
          public long textsWith(String word) {
            return service.textsWith(word);
          }

          @Override
          public long textsWith(Spellings spellings) {
            return tenants == null
                ? service.textsWith(spellings)
                : service.speltAmong(text, tenants, spellings);
          }
        };
    return new CorpusStatistics(
        counted.size().texts(),
        counted.size().words(),
        QueryWeights.Counts.known(counted.textsWith(), () -> others));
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
    public Counted countAmong(QueryText text, QueryText.Tenants tenants) {
      return count(text.among(tenants));
    }

    @Override
    public long speltAmong(QueryText text, QueryText.Tenants tenants, Spellings spellings) {
      return reader.statisticsFor(text.among(tenants)).counts().textsWith(spellings);
    }

    @Override
    public Counted count(QueryText text) {
      CorpusStatistics corpus = reader.statisticsFor(text);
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
