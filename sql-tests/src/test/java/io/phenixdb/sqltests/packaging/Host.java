package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A program that embeds a packaged artifact, in a JVM of its own. The sources are in the test
 * resources under {@code hosts}.
 *
 * @param javaHome the runtime that starts it
 * @param folder its working directory, which also holds its classes
 */
record Host(Path javaHome, Path folder) {
  private static final Path SOURCES = Path.of("src/test/resources/hosts");

  /** Compiles some of the sources for Java 17. */
  static Host compile(Path folder, List<Path> libraries, String... sources) {
    Host host = new Host(Path.of(System.getProperty("java.home")), folder);
    List<String> arguments = new ArrayList<>(List.of("--release", "17", "-proc:none", "-nowarn"));
    arguments.addAll(List.of("-d", host.classes().toString(), "-cp", join(libraries)));
    Stream.of(sources).forEach(source -> arguments.add(SOURCES.resolve(source).toString()));
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
    return host;
  }

  /** The jars that Maven has resolved for a module of {@code lean/src/it/hosts}. */
  static List<Path> libraries(String module) throws IOException, InterruptedException {
    Artifacts.build();
    Path hosts = Artifacts.ROOT.resolve("packaging/maven/lean/target/it/hosts");
    String classPath = Files.readString(hosts.resolve(module).resolve("target/classpath.txt"));
    return Stream.of(classPath.strip().split(File.pathSeparator)).map(Path::of).toList();
  }

  private static String join(List<Path> paths) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  Path classes() {
    return folder.resolve("classes");
  }

  /** A class path or module path with some libraries and then its own classes. */
  String path(List<Path> libraries) {
    return join(libraries) + File.pathSeparator + classes();
  }

  Host on(Path otherJavaHome) {
    return new Host(otherJavaHome, folder);
  }

  /** Runs {@code java} with some lines of input, expects it to succeed, and returns its output. */
  List<String> run(List<String> input, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(javaHome.resolve("bin/java").toString()));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g"));
    command.add("-Dstdout.encoding=UTF-8");
    command.addAll(List.of(arguments));
    Path out = folder.resolve("stdout");
    Path errors = folder.resolve("stderr");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectInput(Files.write(folder.resolve("stdin"), input).toFile())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      int status = process.waitFor();
      assertEquals(0, status, Files.readString(out) + Files.readString(errors));
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(out);
  }
}
