package io.phenixdb.hibernate;

import io.phenixdb.integrations.testing.TestDatabase;
import java.util.Map;
import org.hibernate.SessionFactory;
import org.hibernate.boot.MetadataSources;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;

/**
 * Session factories for the tests: the dialect is found by itself, the schema made by Hibernate.
 */
final class Sessions {
  private Sessions() {}

  static SessionFactory open(TestDatabase database, String schemaAction, Class<?>... entities) {
    return open(database, Map.of("hibernate.hbm2ddl.auto", schemaAction), entities);
  }

  static SessionFactory open(
      TestDatabase database, Map<String, Object> settings, Class<?>... entities) {
    var registry =
        new StandardServiceRegistryBuilder()
            .applySetting("jakarta.persistence.jdbc.url", database.url())
            .applySetting("hibernate.hbm2ddl.halt_on_error", true)
            .applySetting("hibernate.jdbc.batch_size", 20)
            .applySetting("hibernate.query.hql.json_functions_enabled", true)
            .applySettings(settings)
            .build();
    return new MetadataSources(registry)
        .addAnnotatedClasses(entities)
        .buildMetadata()
        .buildSessionFactory();
  }

  static boolean isHibernate6() {
    return org.hibernate.Version.getVersionString().startsWith("6.");
  }
}
