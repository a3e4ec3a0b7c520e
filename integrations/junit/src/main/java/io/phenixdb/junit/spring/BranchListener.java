package io.phenixdb.junit.spring;

import java.sql.SQLException;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Creates the branch of a test before it runs, and drops it afterwards. */
final class BranchListener extends AbstractTestExecutionListener {
  /** Outside of the listeners for test transactions (4000) and SQL scripts (5000). */
  private static final int ORDER = 3_500;

  private static final String END = BranchListener.class.getName();

  @Override
  public int getOrder() {
    return ORDER;
  }

  @Override
  public void beforeTestClass(TestContext test) {
    BranchDataSource.markTestThread();
    BranchDataSource.beginClass(test);
  }

  @Override
  public void afterTestClass(TestContext test) throws SQLException {
    BranchDataSource.endClass(test);
  }

  @Override
  public void beforeTestMethod(TestContext test) throws SQLException {
    BranchDataSource.markTestThread();
    BranchDataSource source = BranchDataSource.of(test);
    BranchDataSource.Running running = source.begin(test.getTestClass());
    AutoCloseable end = () -> source.end(running);
    test.setAttribute(END, end);
  }

  @Override
  public void afterTestMethod(TestContext test) throws Exception {
    if (test.removeAttribute(END) instanceof AutoCloseable end) {
      end.close();
    }
  }
}
