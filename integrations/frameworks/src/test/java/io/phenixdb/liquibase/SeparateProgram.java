package io.phenixdb.liquibase;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import liquibase.Contexts;
import liquibase.Liquibase;
import liquibase.database.DatabaseFactory;
import liquibase.resource.ClassLoaderResourceAccessor;

/**
 * A program with its own copy of Liquibase. Liquibase keeps the state of its lock in singletons, so
 * threads that share its classes lose the lock on any database.
 */
final class SeparateProgram extends ClassLoader {
  SeparateProgram() {
    super(SeparateProgram.class.getClassLoader());
  }

  /** Applies the changelog in the calling thread. */
  void update(String url) throws ReflectiveOperationException {
    Thread.currentThread().setContextClassLoader(this);
    Method update = loadClass(Update.class.getName()).getMethod("run", String.class);
    update.invoke(null, url);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.contains("liquibase.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      if (findLoadedClass(name) instanceof Class<?> loaded) {
        return loaded;
      }
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = file.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  /** The program's own code. */
  public static final class Update {
    private Update() {}

    public static void run(String url) throws Exception {
      var resources = new ClassLoaderResourceAccessor();
      try (Liquibase liquibase =
          new Liquibase(
              "db/changelog.xml",
              resources,
              DatabaseFactory.getInstance().openDatabase(url, null, null, null, resources))) {
        liquibase.update(new Contexts());
      }
    }
  }
}
