package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.hnsw.HnswIndex;
import io.phenixdb.storage.index.hnsw.HnswOptions;
import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.proximity.GraphBudget;
import io.phenixdb.storage.index.rpi.IvfPqIndex;
import io.phenixdb.storage.index.rpi.IvfPqOptions;
import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.runtime.schedule.Pacer;

/**
 * The kinds of derived index: RPI, HNSW and IVF_PQ for vectors, posting lists for texts, the PGM
 * for graphs.
 */
public final class DerivedIndexes implements DerivedIndexFactory {
  /** Smaller arrays of graphs and texts stay on the heap. */
  private static final long MIN_FILE_BYTES = 1L << 20;

  private final Accelerators accelerators;
  private final GraphMemory graphMemory;
  private final GraphBudget graphBudget;
  private final CheckBudget checks;

  /** Indexes on the heap. */
  public DerivedIndexes() {
    this(Accelerators.NONE);
  }

  /** Indexes that may use a GPU. */
  public DerivedIndexes(Accelerators accelerators) {
    this(
        accelerators,
        GraphMemory.HEAP,
        GraphBudget.ofMachine(),
        new CheckBudget(System::nanoTime, Pacer::threadCpuNanos));
  }

  private DerivedIndexes(
      Accelerators accelerators,
      GraphMemory graphMemory,
      GraphBudget graphBudget,
      CheckBudget checks) {
    this.accelerators = accelerators;
    this.graphMemory = graphMemory;
    this.graphBudget = graphBudget;
    this.checks = checks;
  }

  @Override
  public DerivedIndexes spillingTo(ScratchFiles files) {
    return new DerivedIndexes(
        accelerators, GraphMemory.in(files, MIN_FILE_BYTES), graphBudget, checks);
  }

  @Override
  public DerivedIndex create(VectorIndexDefinition definition, TableDefinition table) {
    DataType type = table.columns().get(definition.column()).type();
    if (type.kind() != TypeKind.VECTOR) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "a vector index needs a VECTOR column, "
              + table.columns().get(definition.column()).name()
              + " is "
              + type);
    }
    return new VectorIndexMaintainer(
        definition, table, create(definition, type.precision()), checks);
  }

  private VectorIndex create(VectorIndexDefinition definition, int dimension) {
    return switch (definition.method()) {
      case RPI ->
          RpiIndex.create(
              dimension,
              definition.distance(),
              RpiOptions.of(definition.options(), graphBudget),
              accelerators);
      case HNSW ->
          HnswIndex.create(
              dimension,
              definition.distance(),
              HnswOptions.of(definition.options()).graph(graphBudget),
              accelerators);
      case IVF_PQ ->
          IvfPqIndex.create(
              dimension,
              definition.distance(),
              IvfPqOptions.of(definition.options()),
              accelerators);
    };
  }

  @Override
  public VectorReader reader(VectorIndexDefinition definition, DerivedIndex index, RowSource rows) {
    return new IndexVectorReader(definition, (VectorIndexMaintainer) index, rows);
  }

  @Override
  public DerivedIndex create(TextIndexDefinition definition, TableDefinition table) {
    for (int ordinal : definition.columns()) {
      ColumnDefinition column = table.columns().get(ordinal);
      if (!column.type().isCharacter() && !column.type().is(ExtendedKind.TSVECTOR)) {
        throw new DatabaseException(
            SqlState.DATATYPE_MISMATCH,
            "a full-text index needs texts, " + column.name() + " is " + column.type());
      }
    }
    return new TextIndexMaintainer(definition, graphMemory);
  }

  @Override
  public TextReader reader(TextIndexDefinition definition, DerivedIndex index, RowSource rows) {
    return new IndexTextReader(definition, (TextIndexMaintainer) index, rows);
  }

  @Override
  public DerivedIndex create(PropertyGraphDefinition definition, Catalog catalog) {
    return new GraphMaintainer(definition, catalog, graphMemory);
  }

  @Override
  public GraphReader reader(
      PropertyGraphDefinition definition, DerivedIndex index, RowSource rows) {
    return new GraphView((GraphMaintainer) index, rows);
  }
}
