package io.phenixdb.junit.spring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Adds the data source of {@link BranchPerTest} to an application context. */
final class BranchCustomizerFactory implements ContextCustomizerFactory {
  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    BranchPerTest wanted =
        TestContextAnnotationUtils.findMergedAnnotation(testClass, BranchPerTest.class);
    return wanted == null ? null : new Customizer(wanted.url());
  }

  /** Test classes with equal ones can share a context, and so a template. */
  private record Customizer(String url) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      RootBeanDefinition bean =
          new RootBeanDefinition(BranchDataSource.class, () -> new BranchDataSource(url));
      bean.setPrimary(true);
      ((BeanDefinitionRegistry) context.getBeanFactory())
          .registerBeanDefinition(BranchDataSource.BEAN, bean);
      // Spring Boot's test slices would put another database in its place.
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(
              new MapPropertySource(
                  BranchDataSource.BEAN, Map.of("spring.test.database.replace", "NONE")));
    }
  }
}
