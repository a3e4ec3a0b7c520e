package io.phenixdb.benchmarks.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Work is counted in allocated bytes, which do not depend on the load of the machine. */
@Tag("long")
class CatalogCostTest {
  @ParameterizedTest
  @EnumSource(CatalogShape.class)
  void workOnOneTableDoesNotGrowWithTheCatalog(CatalogShape shape) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> growing = new ArrayList<>();
    try (Connection small = shape.open(5);
        Connection large = shape.open(300)) {
      for (List<CatalogTask> tasks : List.of(CatalogTask.DEFINITIONS, CatalogTask.REFLECTIONS)) {
        for (CatalogTask task : tasks) {
          CatalogTask.Costs bytes =
              task.measure(small, large, 7, threads::getCurrentThreadAllocatedBytes);
          if (bytes.ratio() > 2) {
            growing.add(task.name() + ": " + bytes);
          }
        }
      }
    }
    assertEquals(List.of(), growing);
  }

  @Test
  void viewsAreNotBoundAgainAfterUnrelatedChanges() throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Connection steady = CatalogShape.TABLES.open(100);
        Connection changing = CatalogShape.TABLES.open(100)) {
      CatalogTask task =
          new CatalogTask(
              "all columns",
              connection -> {
                try (Statement statement = connection.createStatement()) {
                  if (connection == changing) {
                    statement.execute("GRANT SELECT ON customer TO reader");
                  }
                  statement
                      .executeQuery(
                          "SELECT count(*) FROM sys.columns WHERE table_name LIKE 'items%'")
                      .next();
                }
              });
      CatalogTask.Costs bytes =
          task.measure(steady, changing, 5, threads::getCurrentThreadAllocatedBytes);
      assertTrue(bytes.ratio() < 4, bytes.toString());
    }
  }
}
