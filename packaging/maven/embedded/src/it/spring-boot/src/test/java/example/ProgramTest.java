package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

class ProgramTest {
  @EnableAutoConfiguration
  static class Shop {}

  @Test
  void springBootReadsItsYamlWithTheDatabaseFirstOnTheClassPath() {
    try (ConfigurableApplicationContext context = SpringApplication.run(Shop.class)) {
      JdbcTemplate database = context.getBean(JdbcTemplate.class);
      // Text outside Latin-1 needs the relocated settings of Calcite.
      assertEquals("猫!", database.queryForObject("SELECT '猫' || '!'", String.class));
    }
  }
}
