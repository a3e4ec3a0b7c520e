package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.catalog.foreign.ForeignQuery;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A tree of physical operators, the planner's answer to a query. Immutable and generic: parameters
 * are bound when it is executed.
 *
 * <p>Column positions in expressions refer to the operator's input (left columns, then right
 * columns for joins).
 */
public sealed interface PhysicalPlan
    permits PhysicalPlan.Relational, ModifyPlan, ModifyPlan.Lock, ShardGather, AdaptivePlan {

  /** Output columns in order. */
  List<PlanColumn> columns();

  /** Estimates and remarks for EXPLAIN. */
  PlanNotes notes();

  /** The operators that this one reads from, in order. */
  List<PhysicalPlan> inputs();

  /** Plans that run only if an assumption fails. They read the same tables as the inputs. */
  default List<PhysicalPlan> fallbacks() {
    return List.of();
  }

  /** Operators that only read. */
  sealed interface Relational extends PhysicalPlan {}

  /** An operator without inputs. */
  sealed interface Leaf extends Relational {
    @Override
    default List<PhysicalPlan> inputs() {
      return List.of();
    }
  }

  /** An operator with one input. */
  sealed interface Unary extends Relational {
    PhysicalPlan input();

    @Override
    default List<PhysicalPlan> inputs() {
      return List.of(input());
    }
  }

  /** An operator with two inputs. */
  sealed interface Binary extends Relational {
    PhysicalPlan left();

    PhysicalPlan right();

    @Override
    default List<PhysicalPlan> inputs() {
      return List.of(left(), right());
    }
  }

  /**
   * A bound on a table column, used to skip blocks; the plan filters again where it must.
   *
   * @param column ordinal in the table; or the row id's pseudo-column, with a lower bound
   * @param lower inclusive bound of the column's type that is the same for all rows, or null
   * @param upper inclusive bound, or null
   * @param spans in the place of bounds, the spans of time that values lie in; or null
   */
  record Range(
      int column,
      @Nullable Expression lower,
      @Nullable Expression upper,
      @Nullable Expression spans) {}

  /**
   * How the rows that pass a filter are found without a look at all others.
   *
   * @param ranges bounds that the filter implies, for skipping blocks
   * @param lookup returns the ids of the rows that pass, found by a key or an index; null when none
   *     fits
   * @param keyConjuncts what the filter implies for the predicates of partial indexes; see {@link
   *     KeyConjuncts}
   */
  record FilterAccess(
      List<Range> ranges, @Nullable PhysicalPlan lookup, @NotSent List<Expression> keyConjuncts) {
    /** For a filter that implies nothing. */
    public static final FilterAccess NONE = new FilterAccess(List.of(), null, List.of());

    public FilterAccess {
      ranges = List.copyOf(ranges);
      keyConjuncts = keyConjuncts == null ? List.of() : List.copyOf(keyConjuncts);
    }
  }

  /**
   * Reads a table's segments and delta.
   *
   * @param tableColumns ordinals to read, or pseudo-columns of {@code ScanRequest}
   * @param filter condition over the output columns, or null
   */
  @WireName("SegmentScan")
  record SegmentScan(
      TableDefinition table,
      List<Integer> tableColumns,
      List<Range> ranges,
      Set<Tier> tiers,
      @Nullable Expression filter,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {
    /** The scan with the row id as one more column. */
    public SegmentScan withRowIds() {
      List<Integer> read = new ArrayList<>(tableColumns);
      read.add(ScanRequest.ROW_ID);
      List<PlanColumn> output = new ArrayList<>(columns);
      output.add(new PlanColumn("$row_id", DataType.BIGINT, false));
      return new SegmentScan(table, read, ranges, tiers, filter, output, notes);
    }
  }

  /**
   * Returns the rows of a table scan, but finds them through an index where that is cheaper.
   *
   * @param scan tells the columns and the filter; it runs when the indexes select too many rows
   * @param alternatives each finds all rows that pass the filter, as a union of its accesses
   * @param order of the result, or null for any
   * @param skip the only rows that are needed, or null for all
   */
  @WireName("IndexScan")
  record IndexScan(
      SegmentScan scan,
      List<List<IndexAccess>> alternatives,
      @Nullable IndexOrder order,
      @NotSent @Nullable SkipScan skip,
      PlanNotes notes)
      implements Leaf {
    /** A scan of all rows that pass. */
    public IndexScan(
        SegmentScan scan,
        List<List<IndexAccess>> alternatives,
        @Nullable IndexOrder order,
        PlanNotes notes) {
      this(scan, alternatives, order, null, notes);
    }

    /** The access that is read in the order of its keys, if there is one. */
    public Stream<IndexAccess> walked() {
      return Stream.concat(
          Stream.ofNullable(order).map(IndexOrder::access),
          Stream.ofNullable(skip).map(SkipScan::access));
    }

    @Override
    public List<PlanColumn> columns() {
      return scan.columns();
    }
  }

  /**
   * Reads the row of a unique key, or the rows that an index finds.
   *
   * @param key position among {@code table.keys()}, or -1 when {@code index} is used
   * @param index what finds the rows, or null
   * @param keyValues constants, parameters or subqueries of the key columns' types
   * @param filter condition over the output columns, or null
   */
  @WireName("KeyLookup")
  record KeyLookup(
      TableDefinition table,
      int key,
      @Nullable LookupIndex index,
      List<Expression> keyValues,
      List<Integer> tableColumns,
      Set<Tier> tiers,
      @Nullable Expression filter,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {}

  /**
   * For each input row looks up rows of a table by key or index and joins them to it.
   *
   * @param keyValues expressions over the input
   * @param range of the column that follows {@code index} in a longer index, if the condition
   *     implies one; or null
   * @param condition over input columns then table columns, or null
   */
  @WireName("KeyLookupJoin")
  record KeyLookupJoin(
      PhysicalPlan input,
      TableDefinition table,
      int key,
      @Nullable LookupIndex index,
      List<Expression> keyValues,
      @NotSent @Nullable IndexAccess range,
      List<Integer> tableColumns,
      Set<Tier> tiers,
      JoinKind kind,
      @Nullable Expression condition,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /**
   * For each input row, the nearest rows of a table to a vector: nearest-neighbour search, range
   * search and kNN join. Output: input columns, then table columns. Nearest rows come first for
   * each input row; rows without a distance (a NULL on either side) come last, where a limit is not
   * met.
   *
   * @param index null for an exact scan
   * @param vectorColumn ordinal of the vector column in the table
   * @param query expression over the input: the vector to be near to
   * @param limit how many rows for each input row: a constant or parameter, or null for a range
   *     search
   * @param offset rows wanted beyond the limit, because this many are skipped above, or null
   * @param radius largest distance of a range search, or null
   * @param outer whether an input row without neighbours comes out once, with NULLs
   * @param radiusInclusive whether rows at exactly the radius count
   * @param accuracyPercent recall to aim for, 0 = the index's own target, 100 = exact
   * @param filterColumns ordinals (or pseudo-columns) that {@code filter} reads
   * @param filter condition over input columns then {@code filterColumns}, evaluated inside the
   *     search, or null
   * @param filterAccess how the rows that pass the filter are found where they are few
   * @param ranked if not null, the distance is one more column, and the input has one row of no
   *     columns
   */
  @WireName("VectorSearch")
  record VectorSearch(
      PhysicalPlan input,
      TableDefinition table,
      @Nullable VectorIndexDefinition index,
      int vectorColumn,
      Distance distance,
      Expression query,
      @Nullable Expression limit,
      @Nullable Expression offset,
      @Nullable Expression radius,
      boolean radiusInclusive,
      boolean outer,
      int accuracyPercent,
      Set<Tier> tiers,
      List<Integer> filterColumns,
      @Nullable Expression filter,
      FilterAccess filterAccess,
      List<Integer> tableColumns,
      @NotSent @Nullable NullOrder ranked,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary, FilteredSearch {
    /** A search that comes from another node shows by its columns that it has a distance. */
    public VectorSearch {
      if (ranked == null && columns.size() > input.columns().size() + tableColumns.size()) {
        ranked = NullOrder.LAST;
      }
    }

    /** The same search with a filter that accepts only the rows without a vector. */
    public VectorSearch ofNullVectors() {
      Expression vector =
          new Expression.Column(inputWidth(), table.columns().get(vectorColumn).type());
      Expression isNull =
          new Expression.Call(LogicOperator.IS_NULL, List.of(vector), DataType.BOOLEAN);
      return with(null, List.of(vectorColumn), isNull, FilterAccess.NONE);
    }

    /** The same search with some conjuncts of its filter. Its lookup may still apply the others. */
    public VectorSearch withWeakerFilter(@Nullable Expression weaker) {
      if (weaker == null) {
        return with(limit, List.of(), null, FilterAccess.NONE);
      }
      List<Integer> read =
          ColumnPositions.of(weaker).stream()
              .filter(column -> column >= inputWidth())
              .sorted()
              .toList();
      return with(
          limit,
          read.stream().map(column -> filterColumns.get(column - inputWidth())).toList(),
          ColumnPositions.moved(
              weaker,
              column -> column < inputWidth() ? column : inputWidth() + read.indexOf(column)),
          new FilterAccess(List.of(), filterAccess.lookup(), List.of()));
    }

    private VectorSearch with(
        @Nullable Expression count,
        List<Integer> read,
        @Nullable Expression condition,
        FilterAccess access) {
      return new VectorSearch(
          input,
          table,
          index,
          vectorColumn,
          distance,
          query,
          count,
          null,
          radius,
          radiusInclusive,
          outer,
          accuracyPercent,
          tiers,
          read,
          condition,
          access,
          tableColumns,
          null,
          columns,
          notes);
    }

    @Override
    public int inputWidth() {
      return input.columns().size();
    }
  }

  /**
   * The rows of a table whose texts match a query. Output: table columns, then the score (DOUBLE),
   * which is above 0 where they match. With a limit the best come first.
   *
   * @param limit how many rows, or null for all that match
   * @param offset rows wanted beyond the limit, because this many are skipped above, or null
   * @param matchesOnly whether rows that do not match are left out where the limit is not met
   * @param filter condition over {@code filterColumns}, evaluated inside the search, or null
   * @param combination null for one query; else it decides the rows and their scores, and {@code
   *     index} and {@code query} are its first match
   */
  @WireName("TextSearch")
  record TextSearch(
      TableDefinition table,
      TextIndexDefinition index,
      TextQueryPlan query,
      @NotSent @Nullable MatchCombination combination,
      @Nullable Expression limit,
      @Nullable Expression offset,
      boolean matchesOnly,
      Set<Tier> tiers,
      List<Integer> filterColumns,
      @Nullable Expression filter,
      FilterAccess filterAccess,
      List<Integer> tableColumns,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf, FilteredSearch {

    /** All queries that it searches for. */
    public List<MatchCombination.Match> matches() {
      return combination == null
          ? List.of(new MatchCombination.Match(index, query))
          : combination.matches();
    }

    @Override
    public int inputWidth() {
      return 0;
    }
  }

  /** A search by an index that returns rows of a table which pass a filter. */
  sealed interface FilteredSearch extends Relational permits VectorSearch, TextSearch {
    TableDefinition table();

    Set<Tier> tiers();

    /** How many rows are wanted, or null for all. */
    @Nullable Expression limit();

    /** Rows wanted beyond the limit, because this many are skipped above, or null. */
    @Nullable Expression offset();

    /** Ordinals (or pseudo-columns) of the table that it returns. */
    List<Integer> tableColumns();

    /** Ordinals (or pseudo-columns) that the filter reads. */
    List<Integer> filterColumns();

    /** Condition over the input's columns, then {@link #filterColumns}; null passes every row. */
    @Nullable Expression filter();

    /** How the rows that pass the filter are found where they are few. */
    FilterAccess filterAccess();

    /** How many columns the input has; 0 where there is none. */
    int inputWidth();
  }

  /**
   * For each input row, the edges of one edge table at a vertex, read through the graph's
   * adjacency: an index nested loop join along an edge table's keys. Output: input columns, then
   * columns of the edge table.
   *
   * @param edgeTable position among the graph's edge tables
   * @param outgoing true: the input is the source; false: the destination
   * @param vertexKey expressions over the input: the key of the vertex
   * @param farKey input columns that the condition equates with the key at the other end, or null
   * @param condition over input columns then edge columns, or null
   */
  @WireName("Expand")
  record Expand(
      PhysicalPlan input,
      PropertyGraphDefinition graph,
      int edgeTable,
      boolean outgoing,
      List<Expression> vertexKey,
      @NotSent @Nullable List<Integer> farKey,
      TableDefinition table,
      List<Integer> tableColumns,
      @Nullable Expression condition,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /**
   * For each input row, the paths of a quantified pattern from a vertex. Output: input columns,
   * then one column a key column of the end vertex table, then the length (INTEGER), the keys of
   * the path's vertices (ARRAY) and of its edges (ARRAY).
   *
   * <p>Vertices and edges with a single key column appear in the arrays as that value, others as
   * text.
   *
   * @param reverse the input holds the end of the pattern: edges are followed backwards and the
   *     path's order is turned round
   * @param vertexKey expressions over the input: the key of the start vertex
   * @param destinationKey expressions over the input: the key of the only end wanted, or null for
   *     any
   * @param given expressions over the input: what conditions inside the paths read from outside
   */
  @WireName("PathExpand")
  record PathExpand(
      PhysicalPlan input,
      PropertyGraphDefinition graph,
      PathSpecification path,
      boolean reverse,
      List<Expression> vertexKey,
      @Nullable List<Expression> destinationKey,
      List<Expression> given,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /**
   * The number of matches of some patterns together: one row of one column.
   *
   * @param inputs keys of vertices that meet a condition, one column each
   * @param patterns at least one
   */
  @WireName("PatternCount")
  record PatternCount(
      List<PhysicalPlan> inputs,
      PropertyGraphDefinition graph,
      List<MatchedPattern> patterns,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Relational {}

  /**
   * The matches of a pattern with cycles.
   *
   * @param inputs keys of vertices that meet a condition, one column each
   * @param outputs vertices of the pattern whose keys are the columns
   */
  @WireName("PatternMatch")
  record PatternMatch(
      List<PhysicalPlan> inputs,
      PropertyGraphDefinition graph,
      MatchedPattern pattern,
      List<Integer> outputs,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Relational {}

  /**
   * A pattern whose matches are counted or found.
   *
   * @param vertices at least two
   * @param edges connect all vertices
   */
  record MatchedPattern(List<PatternVertex> vertices, List<PatternEdge> edges) {
    public MatchedPattern {
      vertices = List.copyOf(vertices);
      edges = List.copyOf(edges);
    }
  }

  /**
   * A vertex of a pattern.
   *
   * @param inputs positions of the inputs that all must have its key
   */
  record PatternVertex(int vertexTable, List<Integer> inputs) {}

  /**
   * An edge of a pattern, from one of its vertices to another.
   *
   * @param withLoops whether it matches an edge from a vertex to itself
   */
  record PatternEdge(int edgeTable, int source, int destination, boolean withLoops) {}

  /**
   * A graph algorithm as a table: the vertex table's key columns, then the algorithm's result
   * columns.
   *
   * @param function its name in upper case, such as PAGERANK
   * @param subgraph null for the whole graph; this operator never runs on another node
   * @param arguments by upper-case name; they read no input
   */
  @WireName("GraphAlgorithm")
  record GraphAlgorithm(
      PropertyGraphDefinition graph,
      String function,
      @NotSent @Nullable Subgraph subgraph,
      java.util.Map<String, Expression> arguments,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {
    /** The vertices and edges that take part. */
    public Subgraph elements() {
      return subgraph == null ? Subgraph.whole(graph) : subgraph;
    }
  }

  /**
   * What commits have done to a table, oldest first: change, moment, commit, then the table's
   * columns.
   *
   * @param others whose changes are included; this operator never runs on another node
   * @param asJson whether the table's name and its old and new row take the place of the columns
   * @param arguments the same for all rows: the timestamp of the session's zone from which on; the
   *     commit behind which; the interval to wait for the first change; how many rows are enough
   * @param ofConsumer whether that commit is the position of a consumer
   */
  @WireName("Changes")
  record Changes(
      TableDefinition table,
      @NotSent List<TableDefinition> others,
      @NotSent boolean asJson,
      List<Expression> arguments,
      boolean ofConsumer,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {}

  /** A table of information_schema or sys, computed when it is read. */
  @WireName("SystemScan")
  record SystemScan(
      String schema,
      String table,
      List<Integer> tableColumns,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {}

  /**
   * Reads a file.
   *
   * @param fields positions of the file's columns that are read
   */
  @WireName("FileScan")
  record FileScan(FileTable file, List<Integer> fields, List<PlanColumn> columns, PlanNotes notes)
      implements Leaf {}

  /**
   * The rows of a query that a foreign server runs.
   *
   * @param parameters the values of the query's parameters, in order
   * @param limits if not empty, the query has one more parameter, its limit: the sum of these
   *     values
   */
  @WireName("ForeignScan")
  record ForeignScan(
      ForeignQuery query,
      List<Expression> parameters,
      List<Expression> limits,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Leaf {}

  /**
   * Each row as a record of a text file: COPY TO STDOUT.
   *
   * @param names of the input's columns
   * @param format csv, text or json; or {@link #BINARY} for the input's own columns
   */
  @WireName("Records")
  record Records(
      PhysicalPlan input,
      List<String> names,
      String format,
      FileOptions options,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {
    /** The format of rows that are no text. */
    public static final String BINARY = "binary";
  }

  /** Rows of expressions without inputs; one row of no columns stands for no FROM. */
  @WireName("Values")
  record Values(List<List<Expression>> rows, List<PlanColumn> columns, PlanNotes notes)
      implements Leaf {}

  /**
   * Numbers or elements as rows: GENERATE_SERIES(first, last, step) or UNNEST(array) as the
   * function says.
   */
  @WireName("TableFunction")
  record TableFunction(
      PhysicalPlan input,
      String function,
      List<Expression> arguments,
      boolean withOrdinality,
      boolean outer,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /** Rows for which the condition is true. */
  @WireName("Filter")
  record Filter(PhysicalPlan input, Expression condition, List<PlanColumn> columns, PlanNotes notes)
      implements Unary {}

  /** Expressions over the input. */
  @WireName("Project")
  record Project(
      PhysicalPlan input, List<Expression> expressions, List<PlanColumn> columns, PlanNotes notes)
      implements Unary {}

  /**
   * A hash join; the right side is built.
   *
   * @param nullSafe for each key, whether NULL equals NULL
   * @param condition rest of the join condition over left then right columns, or null
   */
  @WireName("HashJoin")
  record HashJoin(
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      List<Expression> leftKeys,
      List<Expression> rightKeys,
      List<Boolean> nullSafe,
      @Nullable Expression condition,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {}

  /**
   * Each left row with the nearest right row of its keys; the right side is kept in memory.
   *
   * @param kind INNER or LEFT
   * @param before whether the right row precedes the left one, or follows it
   * @param orEqual whether a right row of the same moment counts
   */
  @WireName("AsofJoin")
  record AsofJoin(
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      List<Expression> leftKeys,
      List<Expression> rightKeys,
      List<Boolean> nullSafe,
      Expression leftMoment,
      Expression rightMoment,
      boolean before,
      boolean orEqual,
      @Nullable AsofCondition condition,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {}

  /** A join without common equality keys; the right side is kept in memory. */
  @WireName("NestedLoopJoin")
  record NestedLoopJoin(
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      @Nullable Expression condition,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {
    /** How the candidates for a left row are found; null if all pairs are compared. */
    public @Nullable JoinSearch search() {
      return condition == null ? null : new JoinSearchChoice(left.columns().size()).of(condition);
    }
  }

  /**
   * Hash aggregation. Output: the columns of {@code groupBy}, then the calls. No group columns:
   * exactly one row.
   *
   * @param groupingSets positions within {@code groupBy} that each set keeps (the others are NULL);
   *     one set with all for a plain GROUP BY
   */
  @WireName("Aggregate")
  record Aggregate(
      PhysicalPlan input,
      List<Integer> groupBy,
      List<List<Integer>> groupingSets,
      List<AggregateCall> calls,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /**
   * Functions over windows of one partitioning and order. Output: the input columns, then the
   * calls; rows come out partition by partition in window order.
   *
   * @param partitionBy input columns
   * @param orderBy order within a partition; rows that it does not tell apart are peers
   */
  @WireName("Window")
  record Window(
      PhysicalPlan input,
      List<Integer> partitionBy,
      List<SortKey> orderBy,
      List<WindowCall> calls,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /**
   * Sorts; with a limit keeps the first rows only (top-k). The sort is stable. Limit and offset:
   * constants or parameters.
   */
  @WireName("Sort")
  record Sort(
      PhysicalPlan input,
      List<SortKey> keys,
      @Nullable Expression limit,
      @Nullable Expression offset,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /** The first rows. */
  @WireName("Limit")
  record Limit(
      PhysicalPlan input,
      @Nullable Expression limit,
      @Nullable Expression offset,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Unary {}

  /** All rows of all inputs. */
  @WireName("UnionAll")
  record UnionAll(List<PhysicalPlan> inputs, List<PlanColumn> columns, PlanNotes notes)
      implements Relational {}

  /**
   * A recursive query: the rows of the seed, then again and again those of the step over the rows
   * that the turn before has added, until one adds none.
   *
   * @param name of the working table that the step reads, unique within the plan
   * @param distinct whether a row that was there before is dropped (UNION instead of UNION ALL)
   */
  @WireName("RecursiveUnion")
  record RecursiveUnion(
      String name,
      PhysicalPlan left,
      PhysicalPlan right,
      boolean distinct,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {}

  /**
   * Queries that are computed once, in their order, and kept for those after them, then the one
   * whose rows are the result.
   */
  @WireName("WithQueries")
  record WithQueries(List<NamedQuery> queries, PhysicalPlan last) implements Relational {
    public WithQueries {
      queries = List.copyOf(queries);
    }

    @Override
    public List<PlanColumn> columns() {
      return last.columns();
    }

    @Override
    public PlanNotes notes() {
      return last.notes();
    }

    @Override
    public List<PhysicalPlan> inputs() {
      return Stream.concat(queries.stream().map(NamedQuery::plan), Stream.of(last)).toList();
    }
  }

  /**
   * A query that WITH names.
   *
   * @param name of the working table that holds its rows, unique within the statement
   */
  record NamedQuery(String name, PhysicalPlan plan) {}

  /** The kept rows of a named query, or those that the last turn of a recursive one has added. */
  @WireName("WorkingTable")
  record WorkingTable(String name, List<PlanColumn> columns, PlanNotes notes) implements Leaf {
    /** The name of the working table with the copy of an element table of a graph. */
    public static String kept(long number) {
      return "elements$" + number;
    }
  }

  /**
   * INTERSECT or EXCEPT; with {@code all} by multiplicity. NULLs are equal. UNION is an Aggregate
   * over UnionAll.
   */
  @WireName("SetOperation")
  record SetOperation(
      PhysicalPlan left,
      PhysicalPlan right,
      boolean intersect,
      boolean all,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {}

  /**
   * A lateral join that runs its right side once for each left row. The row's values are further
   * parameters: they stand behind the statement's own and before those of enclosing joins.
   *
   * @param enclosingValues how many parameters enclosing joins of this kind have added
   */
  @WireName("Apply")
  record Apply(
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      int enclosingValues,
      List<PlanColumn> columns,
      PlanNotes notes)
      implements Binary {}
}
