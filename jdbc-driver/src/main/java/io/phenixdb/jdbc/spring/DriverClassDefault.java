package io.phenixdb.jdbc.spring;

import io.phenixdb.jdbc.PhenixDriver;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Names the driver class for {@code spring.datasource.url}, because Spring Boot derives it only
 * from the URLs that it knows. An application's own setting takes precedence.
 */
public final class DriverClassDefault
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    // A placeholder that cannot be resolved yet is no error here.
    if (ConnectionUrl.accepts(environment.resolvePlaceholders("${spring.datasource.url:}"))) {
      environment
          .getPropertySources()
          .addLast(
              new MapPropertySource(
                  "phenixDriverClass",
                  Map.of("spring.datasource.driver-class-name", PhenixDriver.class.getName())));
    }
  }
}
