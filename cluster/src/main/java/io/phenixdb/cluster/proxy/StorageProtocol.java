package io.phenixdb.cluster.proxy;

import io.phenixdb.cluster.rpc.ByReference;
import io.phenixdb.cluster.rpc.Protocol;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ChangeRecord;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.key.PagedCursor;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import io.phenixdb.storage.shard.wire.Codecs;
import io.phenixdb.storage.shard.wire.Surrogate;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.ChangePart;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.ConstraintRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Says how each type of the storage interfaces crosses the network. Stateless. */
public final class StorageProtocol {
  private static final String CHANGE = "a catalog change from another node";

  private static final List<Class<?>> PLAIN_INTERFACES =
      List.of(
          Transaction.class,
          BranchOperations.class,
          BranchOperations.Actions.class,
          ConstraintRows.class,
          ConstraintRows.KeyLookup.class,
          CommitParty.class,
          ChangePart.class,
          VectorReader.class,
          RemoteCursor.Pages.class,
          PagedCursor.Pages.class,
          LockWait.class,
          IndexBuildWait.class,
          LongConsumer.class,
          LongSupplier.class);

  private StorageProtocol() {}

  /** The protocol of storage and some further interfaces. */
  public static Protocol with(List<Class<?>> services) {
    List<ByReference<?, ?>> references = new ArrayList<>();
    Stream.concat(PLAIN_INTERFACES.stream(), services.stream())
        .forEach(type -> references.add(ByReference.of(type)));
    references.add(
        new ByReference<>(
            BatchCursor.class,
            RemoteCursor.Pages.class,
            rows -> new RemoteCursor.Server(rows, new ScanStatistics()),
            pages -> new RemoteCursor(pages, new ScanStatistics())));
    references.add(
        new ByReference<>(
            TableReader.class,
            RemoteTableReader.Service.class,
            TableServer::new,
            RemoteTableReader::new));
    references.add(
        new ByReference<>(
            TextReader.class,
            RemoteTextReader.Service.class,
            RemoteTextReader.Server::new,
            RemoteTextReader::new));
    references.add(
        new ByReference<>(
            BatchFilter.class,
            RemoteFilter.Service.class,
            RemoteFilter.Server::new,
            RemoteFilter::new));
    return new Protocol(new Codecs(surrogates()), references);
  }

  private record Counts(Map<Tier, long[]> perTier, RemoteUse remote) {
    ScanStatistics statistics() {
      ScanStatistics statistics = new ScanStatistics();
      perTier.forEach((tier, sums) -> statistics.add(tier, sums[0], sums[1], sums[2], sums[3]));
      statistics.add(remote);
      return statistics;
    }
  }

  private record Query(TextQuery query, QueryWeights.Values weights, TextAnalyzer analyzer) {
    TextReader.Prepared prepared() {
      QueryWeights rebuilt = new QueryWeights(weights);
      return new TextReader.Prepared(query, rebuilt, new TextScorer(query, analyzer, rebuilt));
    }
  }

  private static List<Surrogate<?, ?>> surrogates() {
    Map<TextLanguage, TextAnalyzer> analyzers = new ConcurrentHashMap<>();
    return List.of(
        new Surrogate<>(
            CatalogChange.class,
            String.class,
            change -> JsonText.write(RecordJson.toJson(ChangeRecord.of(change))),
            text ->
                RecordJson.fromJson(JsonText.read(text, CHANGE), ChangeRecord.class, CHANGE)
                    .content()),
        new Surrogate<>(
            ScanStatistics.class,
            Counts.class,
            counts -> new Counts(counts.perTier(), counts.remote()),
            Counts::statistics),
        new Surrogate<>(
            TextAnalyzer.class,
            TextLanguage.class,
            TextAnalyzer::language,
            language -> analyzers.computeIfAbsent(language, TextLanguage::analyzer)),
        new Surrogate<>(
            TextReader.Prepared.class,
            Query.class,
            query -> new Query(query.query(), query.weights().values(), query.scorer().analyzer()),
            Query::prepared));
  }
}
