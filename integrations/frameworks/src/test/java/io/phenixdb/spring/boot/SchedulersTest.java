package io.phenixdb.spring.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Schedulers that keep their tasks and locks in tables, with the tables they give PostgreSQL. */
class SchedulersTest {
  private static final int TASKS = 30;

  @ParameterizedTest
  @EnumSource
  void twoDbSchedulersRunEachTaskOnce(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      database.execute(
          """
          CREATE TABLE scheduled_tasks (
            task_name text NOT NULL, task_instance text NOT NULL, task_data bytea,
            execution_time timestamp with time zone, picked BOOLEAN NOT NULL, picked_by text,
            last_success timestamp with time zone, last_failure timestamp with time zone,
            consecutive_failures INT, last_heartbeat timestamp with time zone,
            version BIGINT NOT NULL, priority SMALLINT, PRIMARY KEY (task_name, task_instance))
          """,
          "CREATE INDEX execution_time_idx ON scheduled_tasks (execution_time)");
      Queue<String> run = new ConcurrentLinkedQueue<>();
      CountDownLatch all = new CountDownLatch(TASKS);
      OneTimeTask<String> task =
          Tasks.oneTime("greet", String.class)
              .execute((instance, context) -> {
                run.add(instance.getId());
                all.countDown();
              });
      Scheduler first = scheduler(database, task);
      Scheduler second = scheduler(database, task);
      for (int i = 0; i < TASKS; i++) {
        first.schedule(task.instance(Integer.toString(i), "hello"), Instant.now());
      }
      first.start();
      second.start();
      assertTrue(all.await(60, TimeUnit.SECONDS), () -> "run: " + run);
      first.stop();
      second.stop();
      assertEquals(TASKS, run.size(), () -> "run: " + run);
      assertEquals(List.of("0"), database.query("SELECT count(*) FROM scheduled_tasks"));
    }
  }

  private static Scheduler scheduler(TestDatabase database, OneTimeTask<String> task) {
    return Scheduler.create(new DriverManagerDataSource(database.url()), task)
        .threads(4)
        .pollingInterval(Duration.ofMillis(100))
        .pollUsingLockAndFetch(0.5, 2.0)
        .build();
  }

  @ParameterizedTest
  @EnumSource
  void shedLockGivesALockToOneAtATime(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      database.execute(
          "CREATE TABLE shedlock (name VARCHAR(64) NOT NULL, lock_until TIMESTAMP NOT NULL,"
              + " locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL, PRIMARY KEY (name))");
      JdbcTemplateLockProvider locks =
          new JdbcTemplateLockProvider(
              JdbcTemplateLockProvider.Configuration.builder()
                  .withJdbcTemplate(new JdbcTemplate(new DriverManagerDataSource(database.url())))
                  .usingDbTime()
                  .build());
      LockConfiguration report =
          new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(5), Duration.ZERO);
      SimpleLock held = locks.lock(report).orElseThrow();
      assertFalse(locks.lock(report).isPresent());
      held.unlock();
      locks.lock(report).orElseThrow().unlock();
    }
  }
}
