package io.phenixdb.junit.spring;

import io.phenixdb.junit.TestDatabase;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.test.context.ContextCustomizerFactories;
import org.springframework.test.context.TestExecutionListeners;

/**
 * Gives each test of a Spring test class a database of its own, behind the application's {@code
 * DataSource}. What the application writes while it starts, such as its migrations, is the
 * template. The properties {@code spring.datasource.*} are not used.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ContextCustomizerFactories(BranchCustomizerFactory.class)
@TestExecutionListeners(
    listeners = BranchListener.class,
    mergeMode = TestExecutionListeners.MergeMode.MERGE_WITH_DEFAULTS)
public @interface BranchPerTest {
  /** Where the databases are, as for {@link TestDatabase#create}. */
  String url() default TestDatabase.IN_MEMORY + ";productName=PostgreSQL";
}
