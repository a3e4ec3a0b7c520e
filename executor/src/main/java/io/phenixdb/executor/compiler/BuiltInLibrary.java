package io.phenixdb.executor.compiler;

import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.array.ArrayOrderFunction;
import io.phenixdb.executor.function.contrib.ContribFunction;
import io.phenixdb.executor.function.contrib.HstoreFunction;
import io.phenixdb.executor.function.contrib.LtreeFunction;
import io.phenixdb.executor.function.contrib.PaillierFunction;
import io.phenixdb.executor.function.geometry.GeometryFunction;
import io.phenixdb.executor.function.network.NetworkFunction;
import io.phenixdb.executor.function.numeric.MoneyFunction;
import io.phenixdb.executor.function.range.MultirangeFunction;
import io.phenixdb.executor.function.range.RangeFunction;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.function.row.RowImageFunction;
import io.phenixdb.executor.function.standard.AdministrationFunction;
import io.phenixdb.executor.function.standard.BitsFunction;
import io.phenixdb.executor.function.standard.CompletenessFunction;
import io.phenixdb.executor.function.standard.PostgresFunction;
import io.phenixdb.executor.function.standard.TransitionFunction;
import io.phenixdb.executor.function.text.BitStringFunction;
import io.phenixdb.executor.function.vector.MarginalRelevance;
import io.phenixdb.executor.function.vector.OpenVectorFunction;
import io.phenixdb.executor.function.xml.XmlFunction;
import io.phenixdb.planner.catalog.builtin.FunctionLibrary;
import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Hands the enums of {@link ComputedFunction}s and {@link BundledFunction}s to the planner. */
public final class BuiltInLibrary implements FunctionLibrary {

  @Override
  public List<LibraryFunction> functions() {
    return Stream.<LibraryFunction[]>of(
            OpenVectorFunction.values(),
            MarginalRelevance.values(),
            BitStringFunction.values(),
            HstoreFunction.values(),
            NetworkFunction.values(),
            RangeFunction.values(),
            ContribFunction.values(),
            PaillierFunction.values(),
            PostgresFunction.values(),
            TransitionFunction.values(),
            CompletenessFunction.values(),
            RowImageFunction.values(),
            MultirangeFunction.values(),
            LtreeFunction.values(),
            XmlFunction.values(),
            MoneyFunction.values(),
            GeometryFunction.values(),
            ArrayOrderFunction.values(),
            BitsFunction.values(),
            AdministrationFunction.values())
        .flatMap(Arrays::stream)
        .toList();
  }
}
