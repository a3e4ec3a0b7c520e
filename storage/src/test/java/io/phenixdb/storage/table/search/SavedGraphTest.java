package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeRows;
import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A graph's file, as docs/formats/graph-index.md says. */
class SavedGraphTest {
  private static final Path PAGE = Path.of("..", "docs", "formats", "graph-index.md");
  private static final long PERSON = 1;
  private static final long KNOWS = 2;
  private static final Map<Long, List<DataType>> TYPES =
      Map.of(
          PERSON, List.of(DataType.BIGINT),
          KNOWS, List.of(DataType.BIGINT, DataType.BIGINT));

  private static GraphMaintainer graph(String name, int destinationColumn) {
    return new GraphMaintainer(
        new PropertyGraphDefinition(
            9,
            new QualifiedName("main", name),
            List.of(new VertexTable("person", PERSON, List.of(0), List.of())),
            List.of(
                new EdgeTable(
                    "knows",
                    KNOWS,
                    List.of(),
                    List.of(0),
                    0,
                    List.of(destinationColumn),
                    0,
                    List.of())),
            "",
            false,
            null),
        TestCatalog.of(TYPES),
        GraphMemory.HEAP);
  }

  private static void add(GraphMaintainer graph, long table, long row, Object... values) {
    List<Object[]> rows = new ArrayList<>();
    rows.add(values);
    graph.rowsCommitted(table, new long[] {row}, FakeRows.batch(TYPES.get(table), rows));
  }

  /** Persons 10 and 20 in rows 1 and 2; 10 knows 20 and 30 in rows 1 and 4. */
  private static GraphMaintainer example() {
    GraphMaintainer graph = graph("one", 1);
    add(graph, PERSON, 1, 10L);
    add(graph, PERSON, 2, 20L);
    add(graph, KNOWS, 1, 10L, 20L);
    add(graph, KNOWS, 4, 10L, 30L);
    return graph;
  }

  private static byte[] saved(GraphMaintainer graph) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StructureWriter writer = new StructureWriter(out::writeBytes);
    graph.save(writer);
    writer.finish();
    return out.toByteArray();
  }

  private static StructureReader reader(byte[] file) {
    return new StructureReader(
        (offset, length) -> ByteBuffer.wrap(file, (int) offset, length).slice(),
        "the file",
        file.length);
  }

  /** Rows that stand, and what a restored index has asked for. */
  private static final class Feed implements RowFeed {
    final List<String> asked = new ArrayList<>();
    final Map<Long, List<Long>> standing = new HashMap<>();

    @Override
    public void all() {
      asked.add("all");
    }

    @Override
    public void from(long tableId, long firstRowId) {
      asked.add("table " + tableId + " from " + firstRowId);
    }

    @Override
    public RowIdSet standing(long tableId, long rowIdLimit) {
      RowIdSet rows = new RowIdSet();
      standing.getOrDefault(tableId, List.of()).forEach(rows::add);
      return rows;
    }
  }

  @Test
  void aRestoredGraphAsksForLaterRowsAloneAndDropsWhatHasEnded() throws IOException {
    Feed feed = new Feed();
    feed.standing.put(PERSON, List.of(1L, 2L));
    feed.standing.put(KNOWS, List.of(4L));
    GraphMaintainer restored = graph("one", 1);
    restored.restore(reader(saved(example())), feed);
    assertEquals(List.of("table 1 from 3", "table 2 from 5"), feed.asked);
    assertEquals(1, restored.info().entries());
    assertEquals(3, restored.directory().count());
    EdgeRows out = restored.edgeSides().getFirst().adjacency().snapshot().out();
    assertEquals(1, out.size());
    assertEquals(4, out.rowId(out.start(0)));
    assertEquals(30, restored.directory().longKey(out.neighbor(out.start(0))));
    // What is saved next begins where the first file ended.
    assertTrue(saved(restored).length < saved(example()).length);
    assertEquals(5, restored.nextRowId(KNOWS));
  }

  @Test
  void aGraphOverOtherColumnsIsNotRead() throws IOException {
    byte[] file = saved(example());
    DatabaseException refused =
        assertThrows(
            DatabaseException.class, () -> graph("one", 0).restore(reader(file), new Feed()));
    assertEquals(SqlState.DATA_CORRUPTED, refused.state());
  }

  /** Reads numbers as the page's tables name them. */
  private static final class PageReader {
    private static final Pattern NUMBER =
        Pattern.compile("`(i32|i64|u8)(?:\\[([^\\]]+)])?(?: (\\w+))?`");

    private final StructureReader in;
    private final Map<String, Long> names = new HashMap<>();

    PageReader(StructureReader in) {
      this.in = in;
    }

    /** The numbers of a section's rows; only the first way to write a thing is taken. */
    List<List<Long>> section(String title, int from, int to) throws IOException {
      String page = Files.readString(PAGE);
      String section = page.substring(page.indexOf("\n## " + title + "\n") + 1);
      List<String> rows =
          section.lines().skip(1).takeWhile(line -> !line.startsWith("## ")).toList().stream()
              .filter(line -> line.startsWith("| `"))
              .toList();
      List<List<Long>> values = new ArrayList<>();
      for (String row : rows.subList(from, Math.min(to, rows.size()))) {
        Matcher number = NUMBER.matcher(row);
        assertTrue(number.find(), row);
        values.add(numbers(number.group(1), number.group(2), number.group(3)));
      }
      return values;
    }

    private List<Long> numbers(String type, String count, String name) {
      List<Long> values = new ArrayList<>();
      for (long i = 0; i < (count == null ? 1 : value(count)); i++) {
        byte[] one = new byte[1];
        switch (type) {
          case "i32" -> values.add((long) in.readInt());
          case "i64" -> values.add(in.readLong());
          default -> {
            in.readBytes(one, 1);
            values.add((long) one[0]);
          }
        }
      }
      if (name != null) {
        names.put(name, values.getFirst());
      }
      return values;
    }

    private long value(String expression) {
      String[] parts = expression.split(" ");
      long left = names.containsKey(parts[0]) ? names.get(parts[0]) : Long.parseLong(parts[0]);
      if (parts.length == 1) {
        return left;
      }
      long right = names.containsKey(parts[2]) ? names.get(parts[2]) : Long.parseLong(parts[2]);
      return parts[1].equals("*") ? left * right : left + right;
    }
  }

  @Test
  void theFileIsAsThePageSays() throws IOException {
    PageReader page = new PageReader(reader(saved(example())));
    page.names.put("t", 2L);
    // The file's first number is written before the graph's own.
    List<List<Long>> file = page.section("File", 1, 5);
    assertEquals(List.of(3L, 5L), file.get(2));
    assertEquals(List.of(3L), file.get(3));
    assertEquals("[[0], [10], [1]]", page.section("Vertex", 0, 3).toString());
    assertEquals("[[0], [20], [2]]", page.section("Vertex", 0, 3).toString());
    assertEquals("[[0], [30], [0]]", page.section("Vertex", 0, 3).toString());
    page.names.put("e", 2L);
    assertEquals(
        "[[3], [0, 2, 2, 2], [1, 2], [4], [1, 0, 0, 0, 4, 0, 0, 0]]",
        page.section("Edges", 0, 5).toString());
    assertEquals(
        "[[3], [0, 0, 1, 2], [0, 0], [4], [1, 0, 0, 0, 4, 0, 0, 0]]",
        page.section("Edges", 0, 5).toString());
  }
}
