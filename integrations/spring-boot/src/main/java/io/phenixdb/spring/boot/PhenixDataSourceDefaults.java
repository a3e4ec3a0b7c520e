package io.phenixdb.spring.boot;

import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Makes the pool's connections to PhenixDB report the product name PostgreSQL, whose scripts and
 * dialects Spring Batch, Quartz, Spring Session and others then choose. An application's own
 * setting takes precedence.
 */
public final class PhenixDataSourceDefaults
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final Map<String, Object> DEFAULTS =
      Map.of("spring.datasource.hikari.data-source-properties.productName", "PostgreSQL");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    String url = environment.getProperty("spring.datasource.url", "");
    if (url.startsWith("jdbc:phenix:")) {
      environment
          .getPropertySources()
          .addLast(new MapPropertySource("phenixDataSourceDefaults", DEFAULTS));
    }
  }
}
