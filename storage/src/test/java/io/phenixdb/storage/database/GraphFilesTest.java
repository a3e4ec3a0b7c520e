package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of graphs: written by checkpoints, used by openings, never needed. */
@Tag("long")
class GraphFilesTest {
  private static final int PAPERS = 1_500;
  private static final int CITATIONS = 6_000;
  private static final PropertyGraphDefinition GRAPH =
      new PropertyGraphDefinition(
          4,
          new QualifiedName("main", "citations"),
          List.of(new VertexTable("paper", 1, List.of(0), List.of())),
          List.of(new EdgeTable("cites", 2, List.of(0), List.of(1), 0, List.of(2), 0, List.of())),
          "CREATE PROPERTY GRAPH citations",
          false,
          null);

  @TempDir Path folder;
  private final Random random = new Random(11);

  /** What the tables hold: citations by id, papers by number. */
  private final Map<Integer, int[]> citations = new TreeMap<>();

  private final Map<Integer, Integer> papers = new TreeMap<>();
  private TableDefinition paper = papers(DataType.INTEGER);
  private TableDefinition cites = cites(DataType.INTEGER);

  private static TableDefinition papers(DataType key) {
    return Tables.table(1, "paper").with("id!", key).with("n", DataType.INTEGER).key(0).define();
  }

  private static TableDefinition cites(DataType key) {
    return Tables.table(2, "cites")
        .with("id!", DataType.INTEGER)
        .with("a", key)
        .with("b", key)
        .key(0)
        .define();
  }

  @BeforeEach
  void sayTheSeed() {
    System.out.println("seed 11");
  }

  private StorageEngine open() {
    return DatabaseFiles.open(
        new StorageOptions(
            folder.resolve("db"), true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC()));
  }

  private Object key(int number) {
    return paper.columns().getFirst().type().equals(DataType.VARCHAR) ? "p" + number : number;
  }

  private void create() {
    try (StorageEngine engine = open()) {
      Tables.create(engine, paper, cites);
      addPapers(engine, 0, PAPERS);
      addCitations(engine, CITATIONS);
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.CreateGraph(GRAPH, false));
        transaction.commit();
      }
    }
  }

  private void addPapers(StorageEngine engine, int from, int to) {
    List<Object[]> rows = new ArrayList<>();
    for (int number = from; number < to; number++) {
      rows.add(Tables.row(key(number), 0));
      papers.put(number, 0);
    }
    Tables.insert(engine, paper, rows.toArray(Object[][]::new));
  }

  private void addCitations(StorageEngine engine, int count) {
    List<Object[]> rows = new ArrayList<>();
    int first = citations.size() * 2;
    for (int id = first; id < first + count; id++) {
      int[] ends = {random.nextInt(PAPERS + 100), random.nextInt(PAPERS)};
      boolean open = id % 100 == 7;
      rows.add(Tables.row(id, open ? null : key(ends[0]), key(ends[1])));
      if (!open) {
        citations.put(id, ends);
      }
    }
    Tables.insert(engine, cites, rows.toArray(Object[][]::new));
  }

  /** Deletes, updates and adds some rows, one commit each. */
  private void churn(StorageEngine engine, int changes) {
    for (int i = 0; i < changes; i++) {
      Integer id = new ArrayList<>(citations.keySet()).get(random.nextInt(citations.size()));
      Integer number = new ArrayList<>(papers.keySet()).get(random.nextInt(papers.size()));
      try (Transaction transaction = Tables.begin(engine)) {
        switch (i % 3) {
          case 0 -> {
            Tables.delete(transaction, cites, id);
            citations.remove(id);
          }
          case 1 -> {
            int[] ends = {number, Objects.requireNonNull(citations.get(id))[1]};
            Tables.update(transaction, cites, id, id, key(ends[0]), key(ends[1]));
            citations.put(id, ends);
          }
          default -> {
            if (paper.columns().getFirst().type().equals(DataType.INTEGER)) {
              Tables.update(transaction, paper, number, number, i);
            }
          }
        }
        transaction.commit();
      }
    }
  }

  private void assertGraph(StorageEngine engine) {
    List<String> expected = new ArrayList<>();
    citations.values().stream()
        .filter(ends -> papers.containsKey(ends[0]))
        .forEach(ends -> expected.add(ends[0] + ">" + ends[1]));
    for (Direction direction : List.of(Direction.OUT, Direction.IN)) {
      List<String> found = new ArrayList<>();
      try (Transaction transaction = Tables.begin(engine)) {
        GraphReader graph = transaction.read(GRAPH);
        int[] ids = new int[papers.size()];
        Integer[] numbers = papers.keySet().toArray(Integer[]::new);
        Object[] keys = Stream.of(numbers).map(this::key).toArray();
        graph.vertexIds(0, Tables.keys(paper.columns().getFirst().type(), keys), ids);
        Map<Integer, Integer> numberOf = new TreeMap<>();
        for (int i = 0; i < ids.length; i++) {
          assertTrue(ids[i] >= 0);
          numberOf.put(ids[i], numbers[i]);
        }
        Expansion edges = new Expansion();
        graph.expand(ids, ids.length, new EdgeFilter(List.of(0), direction, Map.of()), edges);
        for (int i = 0; i < edges.count(); i++) {
          Integer from = numbers[edges.origins()[i]];
          Integer to = numberOf.get(edges.neighbors()[i]);
          found.add(direction == Direction.OUT ? from + ">" + to : to + ">" + from);
        }
      }
      assertEquals(expected.stream().sorted().toList(), found.stream().sorted().toList());
    }
    assertRowsAreFoundByTheirEnds(engine);
    CheckReport report = engine.check();
    assertTrue(report.clean(), () -> report.problems().toString());
  }

  /** As a scan finds them: those too that name no vertex, and the transaction's own. */
  private void assertRowsAreFoundByTheirEnds(StorageEngine engine) {
    DataType type = paper.columns().getFirst().type();
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.delete(transaction, cites, citations.keySet().iterator().next());
      Tables.insert(transaction, cites, Tables.row(-1, key(5), null));
      Tables.insert(transaction, cites, Tables.row(-2, key(5), key(PAPERS + 99)));
      TableReader reader = transaction.read(cites);
      List<List<Object>> rows = Tables.scan(transaction, cites, 0, 1, 2);
      for (int column = 1; column <= 2; column++) {
        EdgeEnd end = new EdgeEnd(GRAPH, 0, column == 1);
        for (int number = 0; number < PAPERS + 100; number += number < PAPERS - 5 ? 50 : 1) {
          Object key = Tables.value(Tables.keys(type, key(number)).column(0), 0);
          long[] found = reader.lookupAll(end, Tables.keys(type, key(number)), 0);
          Batch batch =
              reader.fetch(found, found.length, new int[] {0, 1, 2}, new ScanStatistics());
          int position = column;
          assertEquals(
              rows.stream()
                  .filter(row -> key.equals(row.get(position)))
                  .map(List::toString)
                  .sorted()
                  .toList(),
              Tables.lists(batch).stream().map(List::toString).sorted().toList());
        }
      }
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("db").resolve("indexes"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** A copy of the database as a crash would leave it. */
  private void crash(StorageEngine engine) throws IOException {
    Path copy = folder.resolve("copy");
    Path database = folder.resolve("db");
    try (Stream<Path> files = Files.walk(database)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(database.relativize(file).toString()));
      }
    }
    engine.close();
    Files.move(database, folder.resolve("before" + random.nextInt()));
    Files.move(copy, database);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INTEGER", "VARCHAR"})
  void anOpeningTakesTheGraphFromItsFileAndLaterRowsFromTheTables(String key) throws IOException {
    DataType type = key.equals("INTEGER") ? DataType.INTEGER : DataType.VARCHAR;
    paper = papers(type);
    cites = cites(type);
    create();
    List<Path> files = files();
    assertEquals(1, files.size());
    for (int round = 0; round < 4; round++) {
      StorageEngine engine = open();
      assertGraph(engine);
      churn(engine, 12);
      if (round == 2) {
        addPapers(engine, PAPERS, PAPERS + 20);
      }
      assertGraph(engine);
      if (round % 2 == 0) {
        crash(engine);
      } else {
        engine.close();
      }
    }
    assertEquals(files, files());
    try (StorageEngine engine = open()) {
      assertGraph(engine);
      addCitations(engine, CITATIONS);
      ((ShardedEngine) engine).shard(0).maintainIndexes();
      churn(engine, 30);
      engine.checkpoint();
      assertEquals(1, files().size());
      assertTrue(!files.equals(files()));
    }
    try (StorageEngine engine = open()) {
      assertGraph(engine);
    }
  }

  @Test
  void aMissingOrDamagedFileIsReplaced() throws IOException {
    create();
    Path file = files().getFirst();
    byte[] whole = Files.readAllBytes(file);
    for (int damage = 0; damage < 5; damage++) {
      byte[] bytes = Arrays.copyOf(whole, damage == 0 ? whole.length / 3 : whole.length);
      bytes[damage * (whole.length / 5)] ^= 4;
      file = files().getFirst();
      Files.delete(file);
      if (damage < 4) {
        Files.write(file, bytes);
      }
      String name = file.getFileName().toString();
      try (StorageEngine engine = open()) {
        assertTrue(engine.check().problems().toString().contains(name));
        engine.checkpoint();
        assertGraph(engine);
      }
      try (StorageEngine engine = open()) {
        assertGraph(engine);
      }
    }
  }

  @Test
  void aDroppedGraphTakesItsFileAlong() throws IOException {
    create();
    try (StorageEngine engine = open()) {
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.DropGraph(GRAPH.id()));
        transaction.commit();
      }
      engine.checkpoint();
      engine.checkpoint();
      assertEquals(List.of(), files());
    }
  }
}
