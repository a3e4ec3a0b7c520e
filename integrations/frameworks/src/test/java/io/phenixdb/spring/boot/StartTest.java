package io.phenixdb.spring.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.web.context.servlet.AnnotationConfigServletWebApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** Spring Boot's JPA, Batch, Quartz and Session starters on {@code spring.datasource.url} alone. */
class StartTest {

  private static ConfigurableApplicationContext start(TestDatabase database) {
    SpringApplication application = new SpringApplication(Office.class);
    // Sessions are those of a web application; it needs no port here.
    application.setWebApplicationType(WebApplicationType.SERVLET);
    application.setApplicationContextFactory(
        type -> new AnnotationConfigServletWebApplicationContext());
    return application.run("--spring.datasource.url=" + database.url());
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("unchecked")
  void theStartersKeepTheirStateInTheDatabase(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        ConfigurableApplicationContext office = start(database)) {
      Reminders reminders = office.getBean(Reminders.class);
      reminders.save(new Reminder("by hand"));
      assertEquals(
          List.of("batch one", "batch two", "batch three"),
          reminders.findByTextStartingWithOrderById("batch").stream().map(r -> r.text).toList());
      assertEquals(
          List.of("copying|COMPLETED"),
          database.query(
              "SELECT job_name, status FROM batch_job_instance JOIN batch_job_execution"
                  + " USING (job_instance_id)"));

      assertEquals("ding", office.getBean(CompletableFuture.class).get(60, TimeUnit.SECONDS));
      assertEquals(List.of("bell"), database.query("SELECT job_name FROM qrtz_job_details"));

      checkSessions(office.getBean(SessionRepository.class), database);
    }
  }

  private static <S extends Session> void checkSessions(
      SessionRepository<S> sessions, TestDatabase database) throws Exception {
    S session = sessions.createSession();
    session.setAttribute("cart", List.of("book", "pen"));
    sessions.save(session);
    S found = sessions.findById(session.getId());
    assertNotNull(found);
    assertEquals(List.of("book", "pen"), found.getAttribute("cart"));
    found.setAttribute("cart", List.of("book"));
    sessions.save(found);
    assertEquals(List.of("1"), database.query("SELECT count(*) FROM spring_session_attributes"));
    sessions.deleteById(session.getId());
    assertNull(sessions.findById(session.getId()));
  }
}
