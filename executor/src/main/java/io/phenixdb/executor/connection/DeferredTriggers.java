package io.phenixdb.executor.connection;

import java.util.NavigableMap;
import java.util.function.Predicate;
import io.phenixdb.executor.routine.RoutineRunner;
import java.util.TreeMap;
import io.phenixdb.executor.routine.TriggerCall;
/** The triggers that wait for the end of the session's transaction. Confined to the session. */
final class DeferredTriggers {
private final TransactionEffects effects;
private final NavigableMap<Long, TriggerCall> waiting = new TreeMap<>();
private long lastNumber;

DeferredTriggers(TransactionEffects effects) { this.effects = effects; }

boolean isEmpty() { return waiting.isEmpty(); }

/** Keeps a trigger, until it fires or the statement that has set it off is undone. */
void add(TriggerCall call) {
long number = ++lastNumber;
waiting.put(number, call);
onEnd(() -> waiting.remove(number));
}

/** Fires those that pass a test, and those that they set off in turn. Undoing that lets them wait again. */
void fire(Predicate<TriggerCall> due, RoutineRunner routines) {
for (var next = waiting.firstEntry(); next != null; next = waiting.higherEntry(next.getKey())) {
long key = next.getKey();
TriggerCall call = next.getValue();
if (due.test(call)) {
waiting.remove(key);
onEnd(() -> waiting.put(key, call));
routines.fire(call);
}}
}

private void onEnd(Runnable step) {
effects.add(new TransactionEffects.Effect() { @Override public void end() { step.run(); } });
}
}
