package io.phenixdb.junit.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.springframework.test.context.jdbc.Sql.ExecutionPhase.AFTER_TEST_CLASS;
import static org.springframework.test.context.jdbc.Sql.ExecutionPhase.BEFORE_TEST_CLASS;

import io.phenixdb.junit.Suites;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.Commit;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.annotation.Transactional;

/** Suites of a Spring Boot application, which runs {@code schema.sql} when it starts. */
class BranchPerTestTest {
  private static final String MIGRATES = "spring.sql.init.mode=always";

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}

  private static List<String> notes(JdbcTemplate jdbc) {
    return jdbc.queryForList("SELECT id || ' ' || words FROM note ORDER BY id", String.class);
  }

  private static List<String> notesOnAnotherThread(JdbcTemplate jdbc) {
    return CompletableFuture.supplyAsync(() -> notes(jdbc), task -> new Thread(task).start())
        .join();
  }

  @BranchPerTest
  @SpringBootTest(
      classes = Application.class,
      properties = {MIGRATES, "spring.datasource.url=jdbc:other:production"})
  static class Parallel {
    private static final CyclicBarrier ALL = new CyclicBarrier(Suites.THREADS);

    @RepeatedTest(Suites.THREADS)
    void commits(@Autowired JdbcTemplate jdbc) throws Exception {
      jdbc.update("INSERT INTO note (words) VALUES ('own')");
      ALL.await(1, TimeUnit.MINUTES);
      List<String> notes = notes(jdbc);
      Throwable unassigned =
          assertThrows(CompletionException.class, () -> notesOnAnotherThread(jdbc));
      ALL.await(1, TimeUnit.MINUTES);

      assertEquals(List.of("1 seed", "2 own"), notes);
      assertEquals(
          "08004",
          assertInstanceOf(
                  SQLException.class, NestedExceptionUtils.getMostSpecificCause(unassigned))
              .getSQLState());
    }
  }

  @BranchPerTest
  @SpringBootTest(classes = Application.class, properties = MIGRATES)
  static class Sequential {
    @RepeatedTest(2)
    @Sql(statements = "INSERT INTO note (words) VALUES ('script')")
    void reachesItsBranchFromOtherThreads(@Autowired JdbcTemplate jdbc) {
      assertEquals(List.of("1 seed", "2 script"), notesOnAnotherThread(jdbc));
    }

    @Nested
    class Inner {
      @RepeatedTest(2)
      @Transactional
      @Commit
      void commitsItsTransaction(@Autowired JdbcTemplate jdbc) {
        jdbc.update("UPDATE note SET words = words || '!'");
        assertEquals(List.of("1 seed!"), notes(jdbc));
      }
    }
  }

  @BranchPerTest
  @JdbcTest(properties = MIGRATES)
  @ContextConfiguration(classes = Application.class)
  static class Slice {
    @RepeatedTest(2)
    @DirtiesContext
    void restartsItsSequences(@Autowired JdbcTemplate jdbc) {
      jdbc.update("INSERT INTO note (words) VALUES ('own')");
      assertEquals(List.of("1 seed", "2 own"), notes(jdbc));
    }
  }

  @BranchPerTest
  @SpringBootTest(classes = Application.class, properties = MIGRATES)
  @Sql(statements = "INSERT INTO note (words) VALUES ('first')", executionPhase = BEFORE_TEST_CLASS)
  @Sql(statements = "DELETE FROM note", executionPhase = AFTER_TEST_CLASS)
  static class ScriptFixture {
    @RepeatedTest(2)
    void seesTheScriptOfItsClass(@Autowired JdbcTemplate jdbc) {
      assertEquals(List.of("1 seed", "2 first"), notes(jdbc));
      jdbc.update("DELETE FROM note");
    }
  }

  @BranchPerTest
  @SpringBootTest(classes = Application.class, properties = MIGRATES)
  static class MethodFixture {
    @BeforeAll
    static void fill(@Autowired JdbcTemplate jdbc) {
      jdbc.update("INSERT INTO note (words) VALUES ('second')");
    }

    @RepeatedTest(2)
    void seesTheRowsOfItsClass(@Autowired JdbcTemplate jdbc) {
      assertEquals(List.of("1 seed", "2 second"), notes(jdbc));
    }

    @Nested
    class Inner {
      @Test
      void seesTheRowsOfTheClassAround(@Autowired JdbcTemplate jdbc) {
        assertEquals(List.of("1 seed", "2 second"), notes(jdbc));
      }
    }
  }

  @Test
  void theFixtureOfAClassReachesItsTestsAndNoOthers() {
    Suites.assertPass(9, false, ScriptFixture.class, MethodFixture.class, Sequential.class);
    Suites.assertPass(5, true, MethodFixture.class, ScriptFixture.class);
  }

  @Test
  void parallelTestsCommitToTheirOwnBranches() {
    Suites.assertPass(Suites.THREADS, true, Parallel.class);
  }

  @Test
  void scriptsTransactionsAndOtherThreadsUseTheBranch() {
    Suites.assertPass(4, false, Sequential.class);
  }

  @Test
  void aTestSliceKeepsTheDataSource() {
    Suites.assertPass(2, false, Slice.class);
  }
}
