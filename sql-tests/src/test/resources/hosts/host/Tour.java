package host;

import io.phenixdb.server.demo.Demo;
import java.nio.file.Path;
import java.time.Clock;

/** Runs the demo, which checks each answer of the tour, in the folder of the argument. */
public class Tour {
  public static void main(String[] arguments) throws Exception {
    System.exit(new Demo(Path.of(arguments[0]), System.out, false, Clock.systemUTC()).run());
  }
}
