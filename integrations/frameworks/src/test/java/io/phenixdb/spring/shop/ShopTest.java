package io.phenixdb.spring.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import jakarta.persistence.EntityManagerFactory;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Boot with JPA and Flyway on a new database, configured by a plain URL. */
class ShopTest {
  private static final int CLIENTS = 4;
  private static final int SALES = 40;

  @SpringBootApplication
  static class Shop {}

  private static ConfigurableApplicationContext start(TestDatabase database) {
    SpringApplication application = new SpringApplication(Shop.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    return application.run(
        "--spring.config.name=shop", "--spring.datasource.url=" + database.url());
  }

  private static Stock pens() {
    Stock pens = new Stock();
    pens.name = "pens";
    return pens;
  }

  @ParameterizedTest
  @EnumSource
  void everyTransactionWithAPessimisticLockCommits(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        ConfigurableApplicationContext shop = start(database);
        var threads = Executors.newFixedThreadPool(CLIENTS)) {
      var sessions =
          shop.getBean(EntityManagerFactory.class).unwrap(SessionFactoryImplementor.class);
      assertEquals(PostgreSQLDialect.class, sessions.getJdbcServices().getDialect().getClass());
      Stocks stocks = shop.getBean(Stocks.class);
      stocks.save(pens());
      assertThrows(DataIntegrityViolationException.class, () -> stocks.save(pens()));
      TransactionTemplate transactions = shop.getBean(TransactionTemplate.class);
      Callable<Integer> sale =
          () ->
              transactions.execute(status -> {
                Stock locked = stocks.findByName("pens");
                locked.changed = Instant.now();
                return ++locked.sold;
              });
      int sum = 0;
      for (Future<Integer> sold : threads.invokeAll(Collections.nCopies(SALES, sale))) {
        sum += sold.get();
      }
      assertEquals(SALES * (SALES + 1) / 2, sum, "each sale saw the one before it");
      assertEquals(List.of("40"), database.query("SELECT sold FROM stock"));
      assertEquals(List.of("1"), database.query("SELECT version FROM flyway_schema_history"));
    }
  }
}
