package io.phenixdb.spring.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Vector;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class RepositoryTest {
  @Configuration
  @EnableJdbcRepositories(considerNestedRepositories = true)
  static class Application extends AbstractJdbcConfiguration {
    @Bean
    NamedParameterJdbcOperations operations(DataSource source) {
      return new NamedParameterJdbcTemplate(source);
    }

    @Bean
    TransactionManager transactionManager(DataSource source) {
      return new JdbcTransactionManager(source);
    }
  }

  private interface Task {
    void run(Papers papers, AnnotationConfigApplicationContext context) throws Exception;
  }

  private static void run(Placement placement, Task task) throws Exception {
    try (TestDatabase database = placement.open();
        var context = new AnnotationConfigApplicationContext()) {
      database.execute(Paper.SCHEMA);
      context.registerBean(DataSource.class, () -> new DriverManagerDataSource(database.url()));
      context.register(Application.class);
      context.refresh();
      task.run(context.getBean(Papers.class), context);
    }
  }

  private static Paper paper(int i) {
    Paper paper = new Paper();
    paper.title = "Paper " + i;
    paper.embedding = Vector.of(1f, i);
    paper.price = new BigDecimal(i + ".00");
    return paper;
  }

  @ParameterizedTest
  @EnumSource
  void aggregatesComeBackAsTheyWere(Placement placement) throws Exception {
    run(
        placement,
        (papers, context) -> {
          Paper in = paper(1);
          in.published = LocalDate.of(2026, 2, 28);
          in.changed = Instant.parse("2026-03-29T01:30:00.123456Z");
          in.token = UUID.randomUUID();
          in.tags = new String[] {"a", "it's"};
          in.years = List.of(1999, 2000);
          in.place = new Paper.Place("Nature", 7);
          in.sections.addAll(List.of(new Paper.Section("one"), new Paper.Section("two")));
          in.keywords = Set.of(new Paper.Keyword("x"), new Paper.Keyword("y"));
          Long id = papers.save(in).id;
          Paper out = papers.findById(id).orElseThrow();
          assertEquals(in.published, out.published);
          assertEquals(in.changed, out.changed);
          assertEquals(in.token, out.token);
          assertArrayEquals(in.tags, out.tags);
          assertEquals(in.years, out.years);
          assertEquals(in.place, out.place);
          assertEquals(in.sections, out.sections);
          assertEquals(in.keywords, out.keywords);
          assertArrayEquals(new float[] {1, 1}, out.embedding.toFloatArray());
          out.sections.remove(0);
          out.state = Paper.State.PRINTED;
          papers.save(out);
          assertEquals(
              List.of(new Paper.Section("two")), papers.findById(id).orElseThrow().sections);
          assertThrows(OptimisticLockingFailureException.class, () -> papers.save(in));
          papers.deleteById(id);
          assertEquals(0, papers.count());
        });
  }

  @ParameterizedTest
  @EnumSource
  void queriesAreDerivedFromNames(Placement placement) throws Exception {
    run(
        placement,
        (papers, context) -> {
          papers.saveAll(IntStream.rangeClosed(1, 5).mapToObj(RepositoryTest::paper).toList());
          assertEquals(5, papers.findByTitleContainingIgnoreCaseOrderByIdDesc("PAPER").size());
          var page = papers.findByOpen(true, PageRequest.of(1, 2, Sort.by("title").descending()));
          assertEquals(3, page.getTotalPages());
          assertEquals("Paper 3", page.getContent().get(0).title);
          assertEquals(2, papers.findByStateIn(List.of(Paper.State.DRAFT), Limit.of(2)).size());
          assertEquals(5, papers.countByPublishedIsNull());
          assertTrue(papers.existsByTitle("Paper 1"));
          assertFalse(papers.existsByTitle("Paper 9"));
          try (var some = papers.findByPriceBetween(2, 3)) {
            assertEquals(2, some.count());
          }
          assertTrue(papers.findByIdGreaterThan(2, PageRequest.of(0, 2)).hasNext());
          assertEquals(List.of("Paper 1", "Paper 2"), papers.nearest(new float[] {1, 0}, 2));
          assertEquals(5, papers.raise(new BigDecimal("1.1")));
          assertEquals(new BigDecimal("1.10"), papers.findByTitle("Paper 1").orElseThrow().price);
          assertEquals(
              "Paper 5",
              papers.findAll(Sort.by(Sort.Order.desc("price").nullsLast())).get(0).title);
        });
  }

  @ParameterizedTest
  @EnumSource
  void transactionsAndErrorsAreSprings(Placement placement) throws Exception {
    run(
        placement,
        (papers, context) -> {
          var transactions = new TransactionTemplate(context.getBean(JdbcTransactionManager.class));
          assertThrows(
              DuplicateKeyException.class,
              () ->
                  transactions.executeWithoutResult(status -> {
                    Paper paper = papers.save(paper(1));
                    Paper twice = paper(2);
                    twice.id = paper.id;
                    context.getBean(JdbcAggregateTemplate.class).insert(twice);
                  }));
          assertEquals(0, papers.count());
        });
  }
}
