package io.phenixdb.executor.operator.series;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The mean of the forecasts of some methods, which errs less than they do as a rule. */
record Combination(List<Method> methods) implements Method {
  Combination {
    methods = List.copyOf(methods);
  }

  @Override
  public String name() {
    return methods.stream().map(Method::name).distinct().collect(Collectors.joining(" + "));
  }

  @Override
  public Run over(double[] values) {
    List<Run> runs = methods.stream().map(method -> method.over(values)).toList();
    return (origin, out) -> {
      double[] part = new double[out.length];
      Arrays.fill(out, 0);
      for (Run run : runs) {
        run.forecast(origin, part);
        Arrays.setAll(out, ahead -> out[ahead] + part[ahead] / runs.size());
      }
    };
  }
}
