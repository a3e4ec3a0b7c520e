package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Spring Boot reads its YAML with the database first on the class path. */
@EnableAutoConfiguration
public class Shop {
  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext context = SpringApplication.run(Shop.class)) {
      JdbcTemplate database = context.getBean(JdbcTemplate.class);
      database.execute("CREATE TABLE item (name TEXT, words TEXT)");
      database.execute("INSERT INTO item VALUES ('猫', 'Katzen'), ('犬', 'Hunde')");
      // The stop words are a resource of the nested jar, and Zstandard has a native library.
      database.execute("CREATE FULLTEXT INDEX ON item (words) WITH (language = 'german')");
      database.execute("ALTER TABLE item SET TIER COLD WHERE TRUE");
      // Text outside Latin-1 needs the relocated settings of Calcite.
      String query = "SELECT name || '!' FROM item WHERE MATCH (words) AGAINST ('die Katze') > 0";
      System.out.println("found: " + database.queryForObject(query, String.class));
    }
  }
}
