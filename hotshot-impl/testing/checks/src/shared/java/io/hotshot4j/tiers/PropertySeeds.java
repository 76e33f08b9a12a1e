package io.hotshot4j.tiers;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Seeds the jqwik properties that have no seed of their own: with a constant in the fast tier,
 * otherwise from {@code HOTSHOT4J_SEED}, or at random if that is not set. jqwik prints the seed.
 */
public final class PropertySeeds implements AroundPropertyHook {
  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
    String source = TierFilter.tier().equals("fast") ? "fixed" : System.getenv("HOTSHOT4J_SEED");
    if (source != null && !source.isEmpty() && context.attributes().seed().isEmpty()) {
      context.attributes().setSeed(Integer.toString(source.hashCode()));
    }
    return property.execute();
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }
}
