package io.phenixdb.benchmarks;

import io.phenixdb.benchmarks.adaptive.LearningCostBenchmark;
import io.phenixdb.benchmarks.adaptive.NextClickBenchmark;
import io.phenixdb.benchmarks.adaptive.ShortcutsBenchmark;
import io.phenixdb.benchmarks.analytics.ColumnScanBenchmark;
import io.phenixdb.benchmarks.analytics.CsvCopyBenchmark;
import io.phenixdb.benchmarks.analytics.JavaFunctionBenchmark;
import io.phenixdb.benchmarks.analytics.OperatorBenchmark;
import io.phenixdb.benchmarks.analytics.PlanLearningBenchmark;
import io.phenixdb.benchmarks.analytics.PlanningBenchmark;
import io.phenixdb.benchmarks.analytics.QuerySetBenchmark;
import io.phenixdb.benchmarks.analytics.TpchBenchmark;
import io.phenixdb.benchmarks.graph.ActivationBenchmark;
import io.phenixdb.benchmarks.graph.AnchoredQueriesBenchmark;
import io.phenixdb.benchmarks.graph.GeneratedGraphQueriesBenchmark;
import io.phenixdb.benchmarks.graph.GraphRagBenchmark;
import io.phenixdb.benchmarks.graph.KroneckerBenchmark;
import io.phenixdb.benchmarks.graph.LsqbBenchmark;
import io.phenixdb.benchmarks.graph.TwoHopBenchmark;
import io.phenixdb.benchmarks.graph.WalkCountBenchmark;
import io.phenixdb.benchmarks.graph.reads.ReadsBenchmark;
import io.phenixdb.benchmarks.json.FieldQueriesBenchmark;
import io.phenixdb.benchmarks.json.FieldSearchBenchmark;
import io.phenixdb.benchmarks.memory.RowMemoryBenchmark;
import io.phenixdb.benchmarks.memory.VectorMemoryBenchmark;
import io.phenixdb.benchmarks.oltp.AutoTuneBenchmark;
import io.phenixdb.benchmarks.oltp.FollowerCostBenchmark;
import io.phenixdb.benchmarks.oltp.InsertValuesBenchmark;
import io.phenixdb.benchmarks.oltp.SysbenchBenchmark;
import io.phenixdb.benchmarks.oltp.TpccBenchmark;
import io.phenixdb.benchmarks.oltp.UnseenJoinBenchmark;
import io.phenixdb.benchmarks.remote.ClusterBenchmark;
import io.phenixdb.benchmarks.remote.ManyConnectionsBenchmark;
import io.phenixdb.benchmarks.remote.PgbenchBenchmark;
import io.phenixdb.benchmarks.remote.PinningBenchmark;
import io.phenixdb.benchmarks.remote.PostgresPortBenchmark;
import io.phenixdb.benchmarks.remote.RolloutBenchmark;
import io.phenixdb.benchmarks.remote.ServerBenchmark;
import io.phenixdb.benchmarks.remote.ShardBalancingBenchmark;
import io.phenixdb.benchmarks.remote.ShardClusterBenchmark;
import io.phenixdb.benchmarks.remote.ShardCostBenchmark;
import io.phenixdb.benchmarks.remote.ShardDelayBenchmark;
import io.phenixdb.benchmarks.remote.ShardFailoverBenchmark;
import io.phenixdb.benchmarks.remote.ShardIdleBenchmark;
import io.phenixdb.benchmarks.remote.ShardLargeCommitBenchmark;
import io.phenixdb.benchmarks.sql.BatchInsertBenchmark;
import io.phenixdb.benchmarks.sql.EncryptedColumnBenchmark;
import io.phenixdb.benchmarks.sql.PointSelectBenchmark;
import io.phenixdb.benchmarks.sql.RemotePointSelectBenchmark;
import io.phenixdb.benchmarks.sql.SyncedInsertBenchmark;
import io.phenixdb.benchmarks.startup.ColdStartBenchmark;
import io.phenixdb.benchmarks.startup.PlainStartBenchmark;
import io.phenixdb.benchmarks.startup.ServerStartBenchmark;
import io.phenixdb.benchmarks.storage.BulkInsertBenchmark;
import io.phenixdb.benchmarks.storage.DeltaMemoryBenchmark;
import io.phenixdb.benchmarks.storage.DiskSpaceBenchmark;
import io.phenixdb.benchmarks.storage.EncryptionBenchmark;
import io.phenixdb.benchmarks.storage.HistoryBenchmark;
import io.phenixdb.benchmarks.storage.KeyAccessBenchmark;
import io.phenixdb.benchmarks.storage.KeyRangeBenchmark;
import io.phenixdb.benchmarks.storage.KeyRotationBenchmark;
import io.phenixdb.benchmarks.storage.LargeTableBenchmark;
import io.phenixdb.benchmarks.storage.LargerThanMemoryBenchmark;
import io.phenixdb.benchmarks.storage.LogAppendBenchmark;
import io.phenixdb.benchmarks.storage.MixedUseBenchmark;
import io.phenixdb.benchmarks.storage.OldSnapshotBenchmark;
import io.phenixdb.benchmarks.storage.RecoveryBenchmark;
import io.phenixdb.benchmarks.storage.SaturatedReadBenchmark;
import io.phenixdb.benchmarks.storage.ShardsBenchmark;
import io.phenixdb.benchmarks.storage.SortedSearchBenchmark;
import io.phenixdb.benchmarks.storage.SustainedUpdateBenchmark;
import io.phenixdb.benchmarks.storage.SyncedCommitBenchmark;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.BenchmarkSuite;
import io.phenixdb.benchmarks.vector.ChangingVectorsBenchmark;
import io.phenixdb.benchmarks.vector.DriftBenchmark;
import io.phenixdb.benchmarks.vector.EmbeddingsBenchmark;
import io.phenixdb.benchmarks.vector.FilteredSearchBenchmark;
import io.phenixdb.benchmarks.vector.GpuBenchmark;
import io.phenixdb.benchmarks.vector.GrowingIndexBenchmark;
import io.phenixdb.benchmarks.vector.LocalityBenchmark;
import io.phenixdb.benchmarks.vector.NearestNeighbourBenchmark;
import io.phenixdb.benchmarks.vector.RecallSpeedBenchmark;
import io.phenixdb.benchmarks.vector.SimilarityShardsBenchmark;
import io.phenixdb.benchmarks.ycsb.YcsbBenchmark;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The registry of benchmark suites. */
public final class BenchmarkSuites {
  private BenchmarkSuites() {}

  /** All suites. */
  public static List<BenchmarkSuite> all() {
    return List.of(
        new BenchmarkSuite(
            "first",
            "one figure of each kind: lookups, inserts, vectors, a graph, the start, memory",
            List.of(
                new PointSelectBenchmark(),
                new RemotePointSelectBenchmark(),
                new BatchInsertBenchmark(),
                new SyncedInsertBenchmark(),
                new NearestNeighbourBenchmark(),
                new TwoHopBenchmark(),
                new ColdStartBenchmark(),
                new PlainStartBenchmark(),
                new RowMemoryBenchmark(),
                new VectorMemoryBenchmark())),
        new BenchmarkSuite(
            "cluster",
            "three nodes on this machine: commits, lookups, and the time after the leader was killed",
            List.of(new ClusterBenchmark())),
        new BenchmarkSuite(
            "encrypted-columns",
            "inserts, reads and sums of a column that the driver encrypts",
            List.of(new EncryptedColumnBenchmark())),
        new BenchmarkSuite(
            "graph",
            "a Kronecker graph: algorithms, two-hop counts, shortest paths; counts of walks and"
                + " LSQB's queries beside Kuzu; the reads of SNB Interactive and FinBench; anchored queries; GraphRAG; spreading activation",
            List.of(
                new KroneckerBenchmark(),
                new WalkCountBenchmark(),
                new LsqbBenchmark(),
                ReadsBenchmark.snb(),
                ReadsBenchmark.finBench(),
                new AnchoredQueriesBenchmark(),
                new GeneratedGraphQueriesBenchmark(),
                new GraphRagBenchmark(),
                new ActivationBenchmark())),
        new BenchmarkSuite(
            "jdbc",
            "a server: lookups, connecting and fetching of one client, beside the servers of H2 and"
                + " HSQLDB; a thousand connections; its start and memory; the rollout URL",
            List.of(
                new ServerBenchmark(),
                new ManyConnectionsBenchmark(),
                new ServerStartBenchmark(),
                new RolloutBenchmark())),
        new BenchmarkSuite(
            "json",
            "filters, groups and vector searches by the fields of documents, beside plain columns"
                + " and DuckDB",
            List.of(new FieldQueriesBenchmark(), new FieldSearchBenchmark())),
        new BenchmarkSuite(
            "oltp",
            "TPC-C, sysbench's loads and unseen statements, beside PostgreSQL, H2 and SQLite; key"
                + " ranges and sustained updates",
            List.of(
                new TpccBenchmark(),
                new SysbenchBenchmark(),
                new UnseenJoinBenchmark(),
                new InsertValuesBenchmark(),
                new FollowerCostBenchmark(),
                new KeyRangeBenchmark(),
                new SustainedUpdateBenchmark())),
        new BenchmarkSuite(
            "postgres",
            "PostgreSQL's driver and pgbench on the port for its clients, beside PostgreSQL",
            List.of(new PostgresPortBenchmark(), new PgbenchBenchmark())),
        new BenchmarkSuite(
            "sql",
            "TPC-H, TPC-DS, dashboard queries, scans, groups, joins, sorts, imports and planning,"
                + " beside DuckDB, H2, HSQLDB, Derby and SQLite",
            List.of(
                new TpchBenchmark(false),
                new TpchBenchmark(true),
                QuerySetBenchmark.tpcds(),
                QuerySetBenchmark.dashboard(),
                new ColumnScanBenchmark(),
                new OperatorBenchmark(),
                new JavaFunctionBenchmark(),
                new CsvCopyBenchmark(),
                new PlanningBenchmark())),
        new BenchmarkSuite(
            "vector",
            "nearest neighbours at equal recall: RPI, HNSW, IVF_PQ and an exact scan, beside Lucene"
                + " and JVector; long vectors beside Faiss; under filters; while vectors change",
            List.of(
                new RecallSpeedBenchmark(),
                new EmbeddingsBenchmark(),
                new FilteredSearchBenchmark(),
                new ChangingVectorsBenchmark(),
                new GpuBenchmark(),
                new GrowingIndexBenchmark(),
                new LocalityBenchmark())),
        new BenchmarkSuite(
            "edges",
            "edges that learn: the next click through a pool, the cost of learning, shortcuts and pruning",
            List.of(
                new NextClickBenchmark(), new LearningCostBenchmark(), new ShortcutsBenchmark())),
        new BenchmarkSuite(
            "tuning",
            "automatic indexes against indexes chosen by hand; plans that learn; the cost of statistics",
            Stream.of(
                    AutoTuneBenchmark.all(),
                    PlanLearningBenchmark.all(),
                    List.<Benchmark>of(new DriftBenchmark(), new PinningBenchmark()))
                .flatMap(List::stream)
                .toList()),
        new BenchmarkSuite(
            "shards",
            "commits across shards, online moves, and vector search in the nearest shards",
            List.of(
                new ShardsBenchmark(),
                new OldSnapshotBenchmark(),
                new ShardCostBenchmark(),
                new ShardDelayBenchmark(),
                new ShardIdleBenchmark(),
                new ShardFailoverBenchmark(),
                new ShardLargeCommitBenchmark(),
                new ShardClusterBenchmark(),
                new ShardBalancingBenchmark(),
                new SimilarityShardsBenchmark())),
        new BenchmarkSuite(
            "ycsb",
            "YCSB's workloads A to F on a server, beside H2's server and PostgreSQL",
            List.of(new YcsbBenchmark())),
        new BenchmarkSuite(
            "storage",
            "lookups, inserts, commits, recovery and sizes, beside H2, HSQLDB, Derby, SQLite and"
                + " DuckDB",
            List.of(
                // First: what other benchmarks leave to the collector would drown its figure.
                new DeltaMemoryBenchmark(),
                new KeyAccessBenchmark(),
                new BulkInsertBenchmark(),
                new SyncedCommitBenchmark(),
                new MixedUseBenchmark(),
                new LogAppendBenchmark(),
                new SortedSearchBenchmark(),
                new RecoveryBenchmark(),
                new SaturatedReadBenchmark(),
                new DiskSpaceBenchmark(),
                new EncryptionBenchmark(),
                new KeyRotationBenchmark(),
                new HistoryBenchmark(),
                new LargeTableBenchmark(),
                new LargerThanMemoryBenchmark())));
  }

  /** The suite of a name. */
  public static Optional<BenchmarkSuite> named(String name) {
    return all().stream().filter(suite -> suite.name().equals(name)).findFirst();
  }
}
